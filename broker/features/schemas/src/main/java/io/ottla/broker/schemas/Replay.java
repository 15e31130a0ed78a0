package io.ottla.broker.schemas;

import io.ottla.broker.text.LogText;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.registry.topic.UnreadableRecordException;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One pass over the topic, from its start on, as a consumer with {@code read_committed}. Used by one thread. */
final class Replay {
    private static final Logger LOG = LoggerFactory.getLogger(Replay.class);
    private static final int UNPACKED_BYTES_MAX = 64 << 20;

    private final long startOffset;
    private final long loadedOffset;
    private final LongSupplier wantedMark;

    private SchemaTopic topic;
    private long nextOffset;
    private int lastEpoch = RecordBatch.NO_LEADER_EPOCH;
    /** Unlike {@link #lastEpoch}, it leaves out the markers with which a promotion aborts transactions. */
    private int recordEpoch = RecordBatch.NO_LEADER_EPOCH;

    private long foundMark = Mark.NONE;
    private boolean isConfirmed;
    /** The lowest end that a fetch has told. */
    private long fetchedEndOffset = Long.MAX_VALUE;

    private boolean isOutrun;
    private boolean hasWarned;

    /** @param loadedOffset the topic's end when the pass begins */
    Replay(SchemaTopic empty, long startOffset, long loadedOffset, LongSupplier wantedMark) {
        this.topic = empty;
        this.startOffset = startOffset;
        this.nextOffset = startOffset;
        this.loadedOffset = loadedOffset;
        this.wantedMark = wantedMark;
    }

    long startOffset() {
        return startOffset;
    }

    long nextOffset() {
        return nextOffset;
    }

    /** The leader epoch of the last batch. */
    int lastEpoch() {
        return lastEpoch;
    }

    /**
     * Compares the pass's start and end with those in its first fetch, since a faulty network can change the offsets of
     * one response. Returns false if they contradict each other. The end may have risen meanwhile, or been told too low,
     * so the load also reads up to the end of the fetches.
     */
    boolean tryToConfirm(long logStartOffset, long lastStableOffset) {
        isConfirmed |= logStartOffset == startOffset && lastStableOffset >= loadedOffset;
        fetchedEndOffset = Math.min(fetchedEndOffset, lastStableOffset);
        return isConfirmed;
    }

    boolean isLoaded() {
        return isConfirmed && nextOffset >= Math.max(loadedOffset, fetchedEndOffset);
    }

    /** True if compaction has removed records that came after the load. A tombstone may have been among them. */
    boolean isOutrun() {
        return isOutrun;
    }

    Reading readingFrom(Leader leader) {
        return new Reading(leader, nextOffset, topic, LostIds.of(leader.epoch(), recordEpoch, startOffset), foundMark);
    }

    void take(ByteBuffer batches, List<FetchResponse.AbortedTransaction> abortedTransactions)
            throws UnavailableException {
        List<FetchResponse.AbortedTransaction> aborted = new ArrayList<>(abortedTransactions);
        BatchCursor cursor = new BatchCursor(batches);
        while (cursor.advance()) {
            RecordBatch batch =
                    cursor.batch().magic() < RecordBatch.MAGIC ? LegacyBatch.upgraded(cursor.batch()) : cursor.batch();
            if (!batch.isCrcValid()) {
                throw new UnavailableException("the batch at offset " + batch.baseOffset() + " is damaged");
            }
            Predicate<FetchResponse.AbortedTransaction> hasBatch = transaction -> batch.isTransactional()
                    && transaction.producerId() == batch.producerId()
                    && transaction.firstOffset() <= batch.lastOffset();
            if (batch.isControl()) {
                aborted.removeIf(hasBatch);
            } else if (aborted.stream().noneMatch(hasBatch)) {
                take(batch);
                recordEpoch = batch.partitionLeaderEpoch();
            }
            moveTo(batch.nextOffset(), batch.recordCount());
            lastEpoch = batch.partitionLeaderEpoch();
        }
    }

    /** @param records the number of records on the way */
    void moveTo(long offset, int records) {
        isOutrun |= isLoaded() && offset - nextOffset > records;
        nextOffset = Math.max(nextOffset, offset);
    }

    private void take(RecordBatch batch) {
        try (RecordReader records = RecordReader.open(batch, UNPACKED_BYTES_MAX)) {
            while (records.hasNext()) {
                BatchRecord record = records.next();
                if (record.offset() >= nextOffset) {
                    take(record);
                }
            }
        } catch (MalformedMessage unreadable) {
            skip(batch.baseOffset(), unreadable);
        }
    }

    private void take(BatchRecord record) {
        try {
            topic = topic.apply(record.offset(), record.key(), record.value());
        } catch (UnreadableRecordException unreadable) {
            skip(record.offset(), unreadable);
        }
        long mark = Mark.in(record);
        if (mark == wantedMark.getAsLong()) {
            foundMark = mark;
        }
    }

    private void skip(long offset, Exception cause) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "The schema registry skips the record at offset {} of {}, and any further unreadable ones: {}",
                    offset,
                    SchemaTopic.NAME,
                    LogText.quoted(String.valueOf(cause.getMessage())));
        }
    }
}
