package io.ottla.broker.api.produce;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.Sequence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the batches of an idempotent producer from overtaking an {@linkplain SchemaValidation undecided} one, which it
 * will send again. A partition accepts any sequence from a producer that it does not know, so it cannot do this itself.
 * An attachment of a connection.
 */
final class RetryOrder {
    /**
     * A producer has at most five batches of a partition in flight. The limit ends the wait for a batch that has gone to
     * another leader.
     */
    static final int FOLLOWERS_MAX = 4;

    private record Awaited(long producerId, short epoch, int sequence, int followersLeft) {
        boolean precedes(RecordBatch batch) {
            int distance = Sequence.minus(batch.baseSequence(), sequence);
            return batch.producerId() == producerId
                    && batch.producerEpoch() == epoch
                    && distance > 0
                    && distance < Integer.MAX_VALUE / 2;
        }
    }

    private final Map<TopicPartition, Awaited> awaited = new HashMap<>();

    static RetryOrder of(ConnectionInfo connection) {
        return connection.attachments().get(RetryOrder.class, RetryOrder::new);
    }

    /** Returns the batches of a request, with a retriable refusal for each that has to wait for an earlier one. */
    List<IncomingBatch> keep(List<IncomingBatch> batches, Map<TopicPartition, RecordBatch> undecided) {
        if (awaited.isEmpty() && undecided.isEmpty()) {
            return batches;
        }
        List<IncomingBatch> kept = new ArrayList<>(batches.size());
        for (IncomingBatch batch : batches) {
            RecordBatch unknown = undecided.get(batch.partition());
            RecordBatch header = batch.admission() instanceof Admission.Admitted admitted ? admitted.batch() : unknown;
            boolean waits = header != null && waits(batch.partition(), header);
            if (!waits && unknown != null && unknown.hasProducerId()) {
                awaited.put(
                        batch.partition(),
                        new Awaited(
                                unknown.producerId(), unknown.producerEpoch(), unknown.baseSequence(), FOLLOWERS_MAX));
            }
            kept.add(waits ? refused(batch) : batch);
        }
        return kept;
    }

    private boolean waits(TopicPartition partition, RecordBatch batch) {
        Awaited first = awaited.remove(partition);
        boolean waits = first != null && first.precedes(batch);
        if (waits && first.followersLeft() > 1) {
            awaited.put(
                    partition,
                    new Awaited(first.producerId(), first.epoch(), first.sequence(), first.followersLeft() - 1));
        }
        return waits;
    }

    private static IncomingBatch refused(IncomingBatch batch) {
        var refusal = new Admission.Refused(
                SchemaValidation.UNDECIDED, "an earlier batch of the producer waits for the topic _schemas", List.of());
        return new IncomingBatch(
                batch.place(), batch.partition(), batch.topicId(), batch.sentBytes(), refusal, batch.transaction());
    }
}
