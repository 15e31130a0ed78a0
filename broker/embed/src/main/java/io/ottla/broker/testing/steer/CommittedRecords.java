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
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/** Reads a partition once, as a consumer with {@code read_committed} does. */
final class CommittedRecords {
    private static final byte READ_COMMITTED = 1;
    private static final int FETCH_BYTES = 1 << 20;
    private static final int UNPACKED_BYTES_MAX = 256 << 20;

    /** The names and numbers of a record or of a header in JSON, and about as much as its objects take. */
    private static final int FRAME_BYTES = 150;

    private static final int ESCAPE_BYTES = 6;

    /** Each fetch is unpacked on the heap, and any number of calls may wait for groups. */
    private static final Semaphore FETCHES = new Semaphore(4, true);

    private final Brokers brokers;
    private final LedPartition source;
    private final List<StoredRecord> found = new ArrayList<>();
    private long nextOffset;
    private long bytesLeft;

    private CommittedRecords(Brokers brokers, LedPartition source, long bytesLeft) {
        this.bytesLeft = bytesLeft;
        this.brokers = brokers;
        this.source = source;
    }

    /**
     * Reads from an offset, or from the log's start if that is later.
     *
     * @param enoughBytes the reading ends with the record that passes this size, by {@link #jsonBytesOf}
     */
    static List<StoredRecord> read(Brokers brokers, TopicPartition partition, long fromOffset, long enoughBytes)
            throws NotYetException {
        return new CommittedRecords(brokers, brokers.led(partition), enoughBytes).read(fromOffset);
    }

    /** The most that a record takes in JSON, with its bytes both as text and in Base64. */
    static long jsonBytesOf(StoredRecord record) {
        long bytes = FRAME_BYTES + jsonBytesOf(record.key()) + jsonBytesOf(record.value());
        for (StoredRecord.Header header : record.headers()) {
            bytes += FRAME_BYTES + (long) ESCAPE_BYTES * header.key().length() + jsonBytesOf(header.value());
        }
        return bytes;
    }

    private static long jsonBytesOf(ByteBuffer content) {
        int size = content == null ? 0 : content.limit();
        long bytes = size * 4L / 3;
        for (int index = 0; index < size; index++) {
            byte next = content.get(index);
            bytes += next < ' ' || next > '~' || "<>&".indexOf(next) >= 0 ? ESCAPE_BYTES : 1;
            bytes += next == '"' || next == '\\' ? 1 : 0;
        }
        return bytes;
    }

    private List<StoredRecord> read(long fromOffset) throws NotYetException {
        nextOffset = Math.max(fromOffset, offsetAt(PartitionReads.EARLIEST));
        long endOffset = offsetAt(PartitionReads.LATEST);
        long askedOffset = -1;
        while (askedOffset < nextOffset && nextOffset < endOffset && bytesLeft >= 0) {
            askedOffset = nextOffset;
            FETCHES.acquireUninterruptibly();
            try {
                take(fetch());
            } finally {
                FETCHES.release();
            }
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
        while (bytesLeft >= 0 && cursor.advance()) {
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
            while (bytesLeft >= 0 && records.hasNext()) {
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
                    bytesLeft -= jsonBytesOf(found.getLast());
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
