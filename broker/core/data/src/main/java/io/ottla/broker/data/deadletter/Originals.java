package io.ottla.broker.data.deadletter;

import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Finds records in a piece of a log, by rising offsets. It unpacks only the batches that it needs. For one thread. */
final class Originals implements AutoCloseable {
    private final BatchCursor batches;
    private RecordBatch batch;
    private RecordReader records;
    private BatchRecord record;
    private boolean isUnreadable;

    Originals(ByteBuffer piece) {
        batches = new BatchCursor(piece);
    }

    /** Moves to the batch that may hold {@code offset}. Returns false if the piece ends before it. */
    boolean reach(long offset) {
        try {
            while (batch == null || batch.lastOffset() < offset) {
                close();
                if (!batches.advance()) {
                    return false;
                }
                RecordBatch stored = batches.batch();
                batch = stored.magic() == RecordBatch.MAGIC
                        ? stored
                        : LegacyBatch.upgraded(stored, TopicSettings.REPACKED_BYTES_MAX);
            }
            return true;
        } catch (MalformedMessage unreadable) {
            return false;
        }
    }

    /** The record at an offset that was reached; empty if it is deleted, invalid or too large to unpack. */
    Optional<BatchRecord> at(long offset) {
        try {
            if (records == null && !isUnreadable) {
                records = RecordReader.open(batch, TopicSettings.REPACKED_BYTES_MAX);
            }
            while (!isUnreadable && (record == null || record.offset() < offset) && records.hasNext()) {
                record = records.next();
            }
        } catch (MalformedMessage unreadable) {
            isUnreadable = true;
        }
        return Optional.ofNullable(record).filter(found -> found.offset() == offset);
    }

    /** Leaves the present batch. */
    @Override
    public void close() {
        if (records != null) {
            records.close();
        }
        batch = null;
        records = null;
        record = null;
        isUnreadable = false;
    }
}
