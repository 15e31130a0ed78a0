package io.ottla.broker.backup.restore;

import io.ottla.broker.backup.format.Extent;
import io.ottla.broker.backup.format.SavedLog;
import io.ottla.broker.data.partition.RestoredRange;
import io.ottla.broker.peer.client.Reply;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The restore of one partition: the ranges that wait for its leader, and the end that the leader has committed. Pure. */
final class Feed {
    final Target topic;
    final TopicPartition name;
    final SavedLog saved;

    private final Deque<Piece> pieces = new ArrayDeque<>(1);
    private long committedOffset;
    private long queuedOffset;
    private String fault = "";
    private boolean hasFailed;

    /** @param isLast true if the log must then have exactly the range's start and end */
    record Piece(RestoredRange range, ByteBuffer batches, boolean isLast) {}

    /** Begins with the question for the log's end. */
    Feed(Target topic, int partition) {
        this.topic = topic;
        this.name = new TopicPartition(topic.name(), partition);
        this.saved = topic.saved().logs().get(partition);
        pieces.add(new Piece(RestoredRange.NONE, BufferRecords.EMPTY.buffer(), false));
    }

    boolean needs(Extent extent) {
        return !hasFailed && extent.toOffset() > reach();
    }

    private long reach() {
        return Math.max(saved.startOffset(), Math.max(committedOffset, queuedOffset));
    }

    long offsetsLeft() {
        return hasFailed ? 0 : Math.max(0, saved.endOffset() - reach());
    }

    void add(Extent extent, ByteBuffer batches) {
        add(extent.fromOffset(), extent.toOffset(), batches, false);
    }

    /**
     * Ends the log with a marker that aborts each open transaction. After the promotion, the producer's next commit could
     * come first, and would take in those records.
     */
    void addEnd(long nowMs) {
        List<ByteBuffer> markers = saved.open().stream()
                .map(open -> new TransactionMarker(false, 0).batch(open.producerId(), open.producerEpoch(), nowMs))
                .toList();
        ByteBuffer batches = ByteBuffer.allocate(
                markers.stream().mapToInt(ByteBuffer::remaining).sum());
        long offset = saved.endOffset();
        for (ByteBuffer marker : markers) {
            RecordBatch.at(marker, 0).stampBaseOffset(offset++);
            batches.put(marker);
        }
        add(saved.tail().nextOffset(), offset, batches.flip(), true);
    }

    private void add(long fromOffset, long toOffset, ByteBuffer batches, boolean isLast) {
        if (hasFailed) {
            return;
        }
        if (fromOffset > reach()) {
            fault = "the backup lacks some of its records";
            giveUp();
            return;
        }
        queuedOffset = toOffset;
        pieces.add(new Piece(new RestoredRange(saved.startOffset(), fromOffset, toOffset), batches, isLast));
    }

    boolean isWaiting() {
        return !pieces.isEmpty();
    }

    Piece next() {
        return pieces.getFirst();
    }

    /** Takes the leader's answer for {@link #next}. Returns true if the log has come further. */
    boolean answered(ProduceResponse.PartitionProduceResponse answer) {
        Reply<Void> reply = Reply.of(answer.errorCode(), answer.errorMessage());
        if (!reply.isOk()) {
            refused(reply);
            return false;
        }
        boolean hasGrown = answer.baseOffset() > committedOffset;
        committedOffset = answer.baseOffset();
        RestoredRange range = next().range();
        if (next().isLast() && committedOffset > range.toOffset()) {
            fault = "its log is longer than the point's; delete the topic";
            giveUp();
        } else if (committedOffset < range.toOffset()
                || (next().isLast() && answer.logStartOffset() < range.logStartOffset())) {
            fault = "its replicas are behind";
        } else {
            pieces.removeFirst();
            return true;
        }
        return hasGrown;
    }

    private void refused(Reply<Void> reply) {
        fault = reply.error() == ErrorCode.INVALID_REQUIRED_ACKS
                ? "its leader cannot restore backups; run this version of Ottla on all nodes"
                : "its leader answers " + reply.error() + " (" + reply.reason() + ")";
        if (!reply.error().isRetriable()) {
            giveUp();
        }
    }

    void setBack(String reason) {
        fault = reason;
    }

    void giveUp() {
        hasFailed = true;
        pieces.clear();
    }

    boolean hasFailed() {
        return hasFailed;
    }

    String fault() {
        return fault;
    }
}
