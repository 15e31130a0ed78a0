package io.ottla.broker.testing.steer;

import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.testing.StoredRecord;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Reads a partition once, as a consumer with {@code read_committed} does. */
final class CommittedRecords {
    private static final byte READ_COMMITTED = 1;
    private static final int FETCH_BYTES = 1 << 20;
    private static final int UNPACKED_BYTES_MAX = 256 << 20;

    private final Brokers brokers;
    private final LedPartition source;
    private final List<StoredRecord> found = new ArrayList<>();
    private long nextOffset;

    private CommittedRecords(Brokers brokers, LedPartition source) {
        this.brokers = brokers;
        this.source = source;
    }

    /**
     * Reads from an offset, or from the log's start if that is later.
     *
     * @param enough the number of records after which the reading may end
     */
    static List<StoredRecord> read(Brokers brokers, TopicPartition partition, long fromOffset, int enough)
            throws NotYetException {
        return new CommittedRecords(brokers, brokers.led(partition)).read(fromOffset, enough);
    }

    private List<StoredRecord> read(long fromOffset, int enough) throws NotYetException {
        nextOffset = Math.max(fromOffset, offsetAt(PartitionReads.EARLIEST));
        long endOffset = offsetAt(PartitionReads.LATEST);
        long askedOffset = -1;
        while (askedOffset < nextOffset && nextOffset < endOffset && found.size() < enough) {
            askedOffset = nextOffset;
            take(fetch());
        }
        if (nextOffset == askedOffset) {
            NotYetException.unless(
                    nextOffset >= offsetAt(PartitionReads.EARLIEST_LOCAL), "tiered storage has not delivered them");
        }
        return found;
    }

    private long offsetAt(long timestamp) throws NotYetException {
        var request = PartitionReads.request(List.of(source.partition()), PartitionReads.ANY_EPOCH, timestamp)
                .isolationLevel(READ_COMMITTED);
        return brokers.ask(calls -> PartitionReads.offset(calls, source.leader(), request))
                .value();
    }

    private FetchResponse.PartitionData fetch() throws NotYetException {
        var request =
                PartitionReads.fetchRequest(source, nextOffset, FETCH_BYTES).isolationLevel(READ_COMMITTED);
        FetchResponse response = brokers.ask(source.leader(), request, FetchResponse.class);
        NotYetException.unless(!response.responses().isEmpty(), "a quota for all clients throttles the reading");
        return response.responses().getFirst().partitions().getFirst();
    }

    private void take(FetchResponse.PartitionData fetched) {
        List<FetchResponse.AbortedTransaction> aborted =
                new ArrayList<>(Objects.requireNonNullElse(fetched.abortedTransactions(), List.of()));
        BatchCursor cursor = new BatchCursor(((BufferRecords) fetched.records()).buffer());
        while (cursor.advance()) {
            RecordBatch batch =
                    cursor.batch().magic() < RecordBatch.MAGIC ? LegacyBatch.upgraded(cursor.batch()) : cursor.batch();
            Predicate<FetchResponse.AbortedTransaction> hasBatch = transaction ->
                    transaction.producerId() == batch.producerId() && transaction.firstOffset() <= batch.lastOffset();
            if (batch.isControl()) {
                aborted.removeIf(hasBatch);
            } else if (aborted.stream().noneMatch(hasBatch)) {
                take(batch);
            }
            nextOffset = batch.nextOffset();
        }
    }

    private void take(RecordBatch batch) {
        try (RecordReader records = RecordReader.open(batch, UNPACKED_BYTES_MAX)) {
            while (records.hasNext()) {
                BatchRecord record = records.next();
                if (record.offset() >= nextOffset) {
                    var headers = record.headers().stream()
                            .map(header -> new StoredRecord.Header(header.key(), copy(header.value())))
                            .toList();
                    found.add(new StoredRecord(
                            source.partition().partition(),
                            record.offset(),
                            record.timestamp(),
                            copy(record.key()),
                            copy(record.value()),
                            headers));
                }
            }
        }
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return bytes == null
                ? null
                : ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }
}
