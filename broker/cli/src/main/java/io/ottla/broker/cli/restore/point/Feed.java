package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Extent;
import io.ottla.broker.cli.backup.format.SavedLog;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.data.partition.RestoredRange;
import io.ottla.broker.peer.client.Reply;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** The restore of one partition: the ranges that wait for its leader, and the end that the leader has committed. Pure. */
final class Feed {
    final Target topic;
    final TopicPartition name;
    final TopicFacts facts;
    final SavedLog saved;

    private final Deque<Piece> pieces = new ArrayDeque<>(1);
    private final Consumer<Loss> losses;
    private long committedOffset;
    private long queuedOffset;
    private String fault = "";
    private boolean hasFailed;

    /** @param isLast true if the log must then have exactly the range's start and end */
    record Piece(RestoredRange range, ByteBuffer batches, boolean isLast) {}

    /** Offsets that stay without their records, and the number of transactions that are aborted for that. */
    record Loss(Feed feed, long fromOffset, long toOffset, int transactions) {}

    /** Begins with the question for the log's end. */
    Feed(Target topic, SavedTopic savedTopic, int partition, Consumer<Loss> losses) {
        this.losses = losses;
        this.topic = topic;
        this.name = new TopicPartition(topic.name(), partition);
        this.facts = savedTopic.facts();
        this.saved = savedTopic.logs().get(partition);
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

    /** True if records are lacking between those so far and this offset. */
    boolean hasHoleBefore(long offset) {
        return !hasFailed && offset > reach();
    }

    /** Adds the batches of offsets that follow without a hole. No batches mean that the records are lost. */
    void add(long fromOffset, long toOffset, ByteBuffer batches) {
        if (hasFailed || toOffset <= reach()) {
            return;
        }
        if (!batches.hasRemaining()) {
            losses.accept(new Loss(this, reach(), toOffset, 0));
        }
        boolean overlaps = fromOffset < reach() && reach() > saved.startOffset();
        queue(fromOffset, toOffset, overlaps ? withoutOverlap(batches) : batches, false);
    }

    /** Drops a batch whose first offsets the markers of {@link #bridge} have taken. */
    private ByteBuffer withoutOverlap(ByteBuffer batches) {
        for (BatchCursor cursor = new BatchCursor(batches); cursor.advance(); ) {
            if (cursor.batch().baseOffset() < reach() && cursor.batch().nextOffset() > reach()) {
                losses.accept(new Loss(this, reach(), cursor.batch().nextOffset(), 0));
                return batches.slice(batches.limit() - cursor.remaining(), cursor.remaining());
            }
        }
        return batches;
    }

    /**
     * Gives up the records before an offset, and aborts the transactions whose markers may be among them. Otherwise, a
     * producer's next commit would take in aborted records. A hole that is too small for the markers grows.
     */
    void bridge(long toOffset, List<SavedLog.OpenTransaction> open, long nowMs) {
        if (hasHoleBefore(toOffset)) {
            long endOffset = Math.max(toOffset, reach() + open.size());
            losses.accept(new Loss(this, reach(), endOffset, open.size()));
            queue(reach(), endOffset, aborts(open, reach(), nowMs), false);
        }
    }

    /**
     * Ends the log with a marker that aborts each open transaction. After the promotion, the producer's next commit could
     * come first, and would take in those records.
     */
    void addEnd(long nowMs) {
        if (!hasFailed) {
            long toOffset =
                    Math.max(queuedOffset, saved.endOffset() + saved.open().size());
            queue(saved.tail().nextOffset(), toOffset, aborts(saved.open(), saved.endOffset(), nowMs), true);
        }
    }

    private static ByteBuffer aborts(List<SavedLog.OpenTransaction> transactions, long firstOffset, long nowMs) {
        List<ByteBuffer> markers = transactions.stream()
                .map(open -> new TransactionMarker(false, 0).batch(open.producerId(), open.producerEpoch(), nowMs))
                .toList();
        ByteBuffer batches = ByteBuffer.allocate(
                markers.stream().mapToInt(ByteBuffer::remaining).sum());
        long offset = firstOffset;
        for (ByteBuffer marker : markers) {
            RecordBatch.at(marker, 0).stampBaseOffset(offset++);
            batches.put(marker);
        }
        return batches.flip();
    }

    private void queue(long fromOffset, long toOffset, ByteBuffer batches, boolean isLast) {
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
                : "its leader responds with " + reply.error() + " (" + reply.reason() + ")";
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
