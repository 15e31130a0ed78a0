package io.ottla.storage.log.read;

import io.ottla.storage.log.state.LogEpochs;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.BatchPlace;
import io.ottla.storage.segment.LegacyMessage;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.BatchRules;
import io.ottla.wire.batch.PackedMessages;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordScan;
import io.ottla.wire.batch.TimedRecords;
import io.ottla.wire.io.Bytes;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Searches a log for records by timestamp. Made for one search, on the log's thread. */
public final class OffsetSearch {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetSearch.class);

    /**
     * After this many bytes, a search returns {@link TimestampSearch.Unfinished}, so that the thread can do other work.
     * Reading them takes a few milliseconds.
     */
    private static final int BYTES_READ_MAX = 4 << 20;

    /** The same for time indexes. The first search after a start reads the end of each one that it passes. */
    private static final int INDEXES_READ_MAX = 256;

    private final Segments segments;
    private final LogOffsets offsets;
    private final LogEpochs epochs;
    private final LogGuard guard;
    private long bytesRead;
    private int indexesRead;

    public OffsetSearch(Segments segments, LogOffsets offsets, LogEpochs epochs, LogGuard guard) {
        this.segments = segments;
        this.offsets = offsets;
        this.epochs = epochs;
        this.guard = guard;
    }

    /** The log's start, with the leader epoch there. */
    public FoundOffset earliest() {
        return new FoundOffset(
                offsets.logStartOffset(),
                -1,
                epochs.at(offsets.logStartOffset()).orElse(-1));
    }

    /**
     * Finds the first record whose timestamp is {@code timestampMs} or later. The search begins at {@code fromOffset}.
     * The record may lie above the high watermark, so the caller checks whether clients can read it yet. If the result
     * is {@link TimestampSearch.Unfinished}, the caller searches again, from the offset in this result.
     */
    public TimestampSearch firstAtOrAfter(long timestampMs, long fromOffset) {
        return guard.runRepeatable("searching", () -> search(timestampMs, fromOffset));
    }

    private TimestampSearch search(long timestampMs, long fromOffset) throws IOException {
        bytesRead = 0;
        indexesRead = 0;
        long startOffset = Math.max(fromOffset, offsets.logStartOffset());
        int first = Math.max(0, segments.floor(startOffset));
        for (int i = first; i < segments.count(); i++) {
            LogSegment segment = segments.get(i);
            if (!mayLookAt(segment)) {
                return new TimestampSearch.Unfinished(segment.baseOffset());
            }
            if (mayReach(segment, timestampMs)) {
                TimestampSearch result = search(segment, timestampMs, startOffset);
                if (!(result instanceof TimestampSearch.NothingFound)) {
                    return result;
                }
            }
        }
        return new TimestampSearch.NothingFound();
    }

    /** A segment whose timestamps are hidden is searched, so that the search fails at the bad sector and skips no record. */
    private static boolean mayReach(LogSegment segment, long timestampMs) throws IOException {
        return segment.maxTimestamp() >= timestampMs || segment.hasHiddenTimestamps();
    }

    private boolean mayLookAt(LogSegment segment) {
        return segment.knowsMaxTimestamp() || indexesRead++ < INDEXES_READ_MAX;
    }

    /**
     * Reads a few more time indexes, for a search that cannot pause, such as {@link #maxTimestamp}. Returns the offset to
     * go on from, or empty when the largest timestamps of all segments are in memory.
     */
    public OptionalLong loadTimestamps(long fromOffset) {
        return guard.runRepeatable("searching", () -> {
            indexesRead = 0;
            for (int i = Math.max(0, segments.floor(fromOffset)); i < segments.count(); i++) {
                LogSegment segment = segments.get(i);
                if (!mayLookAt(segment)) {
                    return OptionalLong.of(segment.baseOffset());
                }
                segment.maxTimestamp();
            }
            return OptionalLong.empty();
        });
    }

    private TimestampSearch search(LogSegment segment, long timestampMs, long startOffset) throws IOException {
        long from = Math.max(segment.offsetFloorOf(timestampMs), startOffset);
        Optional<BatchPlace> place = segment.find(from, timestampMs);
        while (place.isPresent()) {
            Optional<FoundOffset> found = lookInto(
                    segment,
                    place.get(),
                    record -> record.timestamp() >= timestampMs && record.offset() >= startOffset);
            if (found.isPresent()) {
                return new TimestampSearch.Found(found.get());
            }
            // The batch's largest timestamp is late enough, but none of its records matches. For example, compaction
            // has removed the record.
            long nextOffset = place.get().lastOffset() + 1;
            if (bytesRead > BYTES_READ_MAX) {
                return new TimestampSearch.Unfinished(nextOffset);
            }
            place = segment.find(nextOffset, timestampMs);
        }
        return new TimestampSearch.NothingFound();
    }

    /** Finds the header of the first batch from {@code fromOffset} on that has a timestamp of {@code timestampMs} or later. */
    public Optional<RecordBatch> firstBatchAtOrAfter(long timestampMs, long fromOffset) {
        return guard.runRepeatable("searching", () -> findBatch(timestampMs, fromOffset));
    }

    private Optional<RecordBatch> findBatch(long timestampMs, long fromOffset) throws IOException {
        for (int i = Math.max(0, segments.floor(fromOffset)); i < segments.count(); i++) {
            LogSegment segment = segments.get(i);
            if (mayReach(segment, timestampMs)) {
                Optional<BatchPlace> place =
                        segment.find(Math.max(segment.offsetFloorOf(timestampMs), fromOffset), timestampMs);
                if (place.isPresent()) {
                    return segment.headerAt(place.get().lastOffset());
                }
            }
        }
        return Optional.empty();
    }

    /** The header of the batch at the log's end; empty if the log is empty, or ends with a gap or damage. */
    public Optional<RecordBatch> lastBatch() {
        long last = offsets.logEndOffset() - 1;
        return last < offsets.localStartOffset()
                ? Optional.empty()
                : guard.runRepeatable(
                        "searching", () -> segments.get(segments.floor(last)).headerAt(last));
    }

    /** The largest timestamp in the last segment that has batches; -1 when there is none. */
    public long lastTimestamp() {
        return guard.runRepeatable("searching", () -> {
            for (LogSegment segment : segments.view().reversed()) {
                if (segment.sizeBytes() > 0) {
                    return segment.maxTimestamp();
                }
            }
            return -1L;
        });
    }

    /** Finds the first record with the largest timestamp; empty when no record has a timestamp. */
    public Optional<FoundOffset> maxTimestamp() {
        return guard.runRepeatable("searching", this::findMaxTimestamp);
    }

    private Optional<FoundOffset> findMaxTimestamp() throws IOException {
        LogSegment newest = segments.first();
        for (LogSegment segment : segments.view()) {
            if (segment.maxTimestamp() > newest.maxTimestamp()) {
                newest = segment;
            }
            if (segment.hasHiddenTimestamps()) {
                // This fails at the bad sector, which may have the newest record.
                search(segment, Long.MAX_VALUE, offsets.logStartOffset());
            }
        }
        long largest = newest.maxTimestamp();
        if (largest < 0) {
            return Optional.empty();
        }
        Optional<BatchPlace> place = newest.find(newest.maxTimestampOffset(), largest);
        return place.isEmpty()
                ? Optional.empty()
                : lookInto(newest, place.get(), record -> record.timestamp() == largest);
    }

    /** Finds the first wanted record in a batch. */
    private Optional<FoundOffset> lookInto(LogSegment segment, BatchPlace place, Predicate<TimedRecords> wanted)
            throws IOException {
        ByteBuffer bytes = Bytes.allocate(place.endPosition() - place.position());
        segment.readBatches(place.baseOffset(), place.position(), bytes);
        RecordBatch batch = RecordBatch.at(bytes, 0);
        boolean isLegacy = LegacyMessage.hasMagic(batch);
        if (isLegacy && !LegacyMessage.isCompressed(bytes)) {
            long timestamp = LegacyMessage.timestamp(bytes);
            return Optional.of(new FoundOffset(place.baseOffset(), timestamp, RecordBatch.NO_LEADER_EPOCH));
        }
        if (!isLegacy && !batch.isCrcValid()) {
            throw segment.damagedAt(place.baseOffset(), place.position(), "its CRC is wrong");
        }
        bytesRead += bytes.capacity();
        try (TimedRecords records = isLegacy
                ? PackedMessages.open(bytes, BatchRules.DEFAULT_UNPACKED_BYTES_MAX)
                : RecordScan.open(batch, BatchRules.DEFAULT_UNPACKED_BYTES_MAX, 0)) {
            return first(records, wanted, isLegacy ? RecordBatch.NO_LEADER_EPOCH : batch.partitionLeaderEpoch());
        } catch (MalformedMessage unreadable) {
            // The producer has sent invalid records in a valid batch. The batch was appended without unpacking.
            LOG.warn(
                    "Skipping the batch at position {} of segment {}, whose records are invalid: {}",
                    place.position(),
                    segment.baseOffset(),
                    unreadable.getMessage());
        }
        return Optional.empty();
    }

    private Optional<FoundOffset> first(TimedRecords records, Predicate<TimedRecords> wanted, int epoch) {
        try {
            while (records.advance()) {
                if (wanted.test(records)) {
                    return Optional.of(new FoundOffset(records.offset(), records.timestamp(), epoch));
                }
            }
            return Optional.empty();
        } finally {
            bytesRead += records.unpackedBytes();
        }
    }
}
