package io.ottla.broker.data.partition;

import io.ottla.controller.configdef.TopicMirror;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.Sequence;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** Keeps the batches of clients and coordinators out of a mirror until its promotion. Owned by the partition's shard. */
final class MirrorGate {
    private static final int HELD_MAX = 10_000;

    /** A batch that is not sent again for this long has gone elsewhere, as to the source after a cancelled promotion. */
    private static final int HELD_MS = 30_000;

    private final Partition partition;

    /**
     * The first batch that each producer was told to retry. A log takes any sequence from a producer that it does not
     * know. So a later batch that arrives just after the promotion could overtake this one. The oldest comes first.
     */
    private final SequencedMap<Long, Held> held = new LinkedHashMap<>();

    private record Held(short epoch, int sequence, long refusedMs) {
        boolean precedes(RecordBatch batch) {
            int distance = Sequence.minus(batch.baseSequence(), sequence);
            return batch.producerEpoch() == epoch && distance > 0 && distance < Integer.MAX_VALUE / 2;
        }
    }

    MirrorGate(Partition partition) {
        this.partition = partition;
    }

    /** Answers a batch that must not be appended. Returns false for any other. */
    boolean answers(ByteBuffer bytes, long nowMs, Consumer<AppendReply> to) {
        while (!held.isEmpty() && Math.abs(nowMs - held.firstEntry().getValue().refusedMs()) > HELD_MS) {
            held.pollFirstEntry();
        }
        RecordBatch batch = RecordBatch.at(bytes, bytes.position());
        if (!partition.settings().isReadOnly()) {
            return waitsForEarlier(batch, to);
        }
        TopicMirror mirror = partition.settings().mirror().orElseThrow();
        if (batch.isControl() && !isInTransaction(batch.producerId())) {
            // All records of this transaction were refused. Its coordinator would repeat a refused marker for ever.
            to.accept(new AppendReply.Acknowledged(AppendReply.NONE, AppendReply.NONE, AppendReply.NONE));
        } else if (mirror.state() == TopicMirror.State.PROMOTING) {
            hold(batch, nowMs);
            String state = mirror.isRestore() ? "being restored" : "a mirror that is being promoted";
            refuse(batch, ErrorCode.NOT_ENOUGH_REPLICAS, "The topic is " + state + ". Try again", to);
        } else {
            String name = mirror.source().name();
            String reason = "The topic is a read-only mirror of the source " + name
                    + ". Write there, or run 'ottla mirror promote " + name + "'";
            refuse(batch, ErrorCode.POLICY_VIOLATION, reason, to);
        }
        return true;
    }

    private void hold(RecordBatch batch, long nowMs) {
        Held first = held.get(batch.producerId());
        boolean isFirst = first == null ? held.size() < HELD_MAX : !first.precedes(batch);
        if (batch.hasProducerId() && !batch.isControl() && isFirst) {
            held.putLast(batch.producerId(), new Held(batch.producerEpoch(), batch.baseSequence(), nowMs));
        }
    }

    private boolean waitsForEarlier(RecordBatch batch, Consumer<AppendReply> to) {
        Held first = held.isEmpty() ? null : held.get(batch.producerId());
        if (first == null) {
            return false;
        }
        if (batch.isControl() || !first.precedes(batch) || hasPassed(first, batch.producerId())) {
            held.remove(batch.producerId());
            return false;
        }
        refuse(batch, ErrorCode.NOT_ENOUGH_REPLICAS, "An earlier batch of the producer comes first. Try again", to);
        return true;
    }

    /** True if the log checks the producer's sequence by itself. Another leader may have taken the held batch. */
    private boolean hasPassed(Held first, long producerId) {
        return partition
                .log()
                .producers()
                .producer(producerId)
                .filter(known -> known.producerEpoch() == first.epoch()
                        && known.lastSequence() >= first.sequence()
                        && known.lastOffset() >= MirrorOffsets.copiedEnd(partition))
                .isPresent();
    }

    private boolean isInTransaction(long producerId) {
        return partition
                .log()
                .producers()
                .producer(producerId)
                .filter(known -> known.transactionFirstOffset().isPresent())
                .isPresent();
    }

    private void refuse(RecordBatch batch, ErrorCode error, String reason, Consumer<AppendReply> to) {
        long logStartOffset = partition.refuse(error, batch.sizeInBytes()).logStartOffset();
        to.accept(new AppendReply.Refused(error, logStartOffset, reason, List.of()));
    }
}
