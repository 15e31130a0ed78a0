package io.ottla.broker.letters;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads a partition like a consumer with {@code read_committed}. It holds one fetch, and unpacks a record at a time. */
final class CommittedReader implements AutoCloseable {
    private static final int FETCH_BYTES = 256 << 10;
    private static final int UNPACKED_BYTES_MAX = 16 << 20;

    private final ClusterLink cluster;
    private final Uuid topicId;
    private final TopicPartition partition;
    private final List<AbortedTransaction> aborted = new ArrayList<>();
    private BatchCursor batches = new BatchCursor(ByteBuffer.allocate(0));

    /** Null between two batches. */
    private RecordReader records;

    private long batchEndOffset;
    private long nextOffset;

    /** The reader has skipped a batch, and can go on behind it. */
    static final class UnreadableException extends LastingException {
        private static final long serialVersionUID = 1L;

        UnreadableException(String message) {
            super(message);
        }
    }

    CommittedReader(ClusterLink cluster, Uuid topicId, TopicPartition partition, long firstOffset) {
        this.cluster = cluster;
        this.topicId = topicId;
        this.partition = partition;
        this.nextOffset = firstOffset;
    }

    long nextOffset() {
        return nextOffset;
    }

    /** A step forward keeps what was fetched. */
    void seek(long offset) {
        if (offset < nextOffset) {
            dropFetch();
        }
        nextOffset = offset;
    }

    /** Returns the next record before {@code endOffset}. Empty also at an open transaction. */
    Optional<BatchRecord> next(long endOffset) throws IOException {
        try {
            while (nextOffset < endOffset) {
                if (records != null && records.hasNext()) {
                    BatchRecord record = records.next();
                    if (record.offset() >= nextOffset) {
                        nextOffset = record.offset() + 1;
                        return Optional.of(record).filter(any -> record.offset() < endOffset);
                    }
                } else if (records != null) {
                    leaveBatch();
                } else if (batches.advance()) {
                    enter(batches.batch());
                } else if (!cluster.insist(this::fetch)) {
                    break;
                }
            }
            return Optional.empty();
        } catch (MalformedMessage e) {
            long first = nextOffset;
            nextOffset = Math.max(records == null ? nextOffset + 1 : nextOffset, batchEndOffset);
            dropFetch();
            throw new UnreadableException(
                    "the batch at offset " + first + " of " + partition + " cannot be read: " + e.getMessage());
        }
    }

    private void enter(RecordBatch batch) {
        if (batch.magic() != RecordBatch.MAGIC) {
            batchEndOffset = batch.baseOffset() + 1;
            throw new MalformedMessage("the format is from before Kafka 0.11");
        }
        batchEndOffset = batch.nextOffset();
        Predicate<AbortedTransaction> hasBatch = transaction -> batch.isTransactional()
                && transaction.producerId() == batch.producerId()
                && transaction.firstOffset() <= batch.lastOffset();
        if (batch.isControl()) {
            aborted.removeIf(hasBatch);
        }
        if (batch.isControl()
                || batchEndOffset <= nextOffset
                || aborted.stream().anyMatch(hasBatch)) {
            leaveBatch();
        } else if (batch.isCrcValid()) {
            records = RecordReader.open(batch, UNPACKED_BYTES_MAX);
        } else {
            throw new MalformedMessage("the checksum of the batch is wrong");
        }
    }

    private void leaveBatch() {
        close();
        nextOffset = Math.max(nextOffset, batchEndOffset);
    }

    private void dropFetch() {
        close();
        batches = new BatchCursor(ByteBuffer.allocate(0));
        batchEndOffset = 0;
    }

    /** Returns false if the partition has no more records for now. */
    private boolean fetch() throws IOException {
        long askedOffset = nextOffset;
        var fetched = PartitionReads.fetchCommitted(
                cluster.brokers(), cluster.leaderOf(topicId, partition), nextOffset, FETCH_BYTES);
        if (fetched.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
            nextOffset = Math.max(nextOffset, startOffset());
            return nextOffset > askedOffset;
        }
        RefusedException.unless("read " + partition, Reply.of(fetched.errorCode(), null));
        ByteBuffer bytes =
                fetched.batches().orElseThrow(() -> new IOException(partition + " was not read, as under a quota"));
        if (!BatchCursor.hasCompleteBatch(bytes)) {
            // Compaction may have removed the last records.
            nextOffset = Math.max(nextOffset, fetched.lastStableOffset());
            return false;
        }
        batches = new BatchCursor(bytes);
        aborted.clear();
        aborted.addAll(fetched.aborted());
        return true;
    }

    private long startOffset() throws IOException {
        var request = PartitionReads.request(List.of(partition), PartitionReads.ANY_EPOCH, PartitionReads.EARLIEST);
        int leader = cluster.leaderOf(topicId, partition).leader();
        return RefusedException.unless("read " + partition, PartitionReads.offset(cluster.brokers(), leader, request));
    }

    @Override
    public void close() {
        if (records != null) {
            records.close();
            records = null;
        }
    }
}
