package io.ottla.broker.tier.read;

import io.ottla.storage.Moment;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.remote.IndexKind;
import io.ottla.storage.remote.RemoteSpan;
import io.ottla.storage.segment.IndexLayout;
import io.ottla.storage.segment.LegacyMessage;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Searches one span by timestamp. Runs on a thread of the store, and needs no room on the disk. */
record SpanSearch(Downloader downloader, RemoteSpan span) {
    private static final int STEP_BYTES = 256 * 1024;
    private static final Logger LOG = LoggerFactory.getLogger(SpanSearch.class);

    /** The record that a scan looks for, among those from a time on. */
    private enum Goal {
        FIRST,
        NEWEST
    }

    Optional<FoundOffset> firstAtOrAfter(long timestampMs) throws IOException {
        return scanFrom(Math.max(span.fromOffset(), offsetBefore(timestampMs)), timestampMs, Goal.FIRST);
    }

    Optional<FoundOffset> maxTimestamp() throws IOException {
        Optional<FoundOffset> ofSegment = firstAtOrAfter(span.segment().maxTimestampMs());
        // The segment's newest record may be deleted, or of another branch.
        return ofSegment.isPresent() ? ofSegment : scanFrom(span.fromOffset(), 0, Goal.NEWEST);
    }

    /** An offset of the time index. All batches before its own are older than the time. */
    private long offsetBefore(long timestampMs) throws IOException {
        ByteBuffer index = span.segment().sizeBytes() > STEP_BYTES
                ? downloader.bucket().indexOrNone(span.segment(), IndexKind.TIMESTAMP)
                : Bytes.EMPTY;
        int relativeOffset = 0;
        while (index.remaining() >= IndexLayout.TIME.entrySize() && index.getLong() <= timestampMs) {
            relativeOffset = index.getInt();
        }
        return span.segment().baseOffset() + relativeOffset;
    }

    private Optional<FoundOffset> scanFrom(long offset, long timestampMs, Goal goal) throws IOException {
        SegmentCuts cuts = downloader.cuts(span.segment(), STEP_BYTES);
        Cut start = cuts.before(offset);
        try {
            return scan(cuts, start, timestampMs, goal);
        } catch (BadBatchException bad) {
            if (start.isSure()) {
                throw bad;
            }
            // The entry of the offset index may be wrong.
            return scan(cuts, cuts.before(start.offset() - 1), timestampMs, goal);
        }
    }

    private Optional<FoundOffset> scan(SegmentCuts cuts, Cut start, long timestampMs, Goal goal) throws IOException {
        int endPosition = span.segment().sizeBytes();
        Optional<FoundOffset> best = Optional.empty();
        try (ObjectWindow window =
                downloader.window(span.segment(), start, cuts.after(start).position(), Optional.empty())) {
            CheckedBatches batches = new CheckedBatches(window, start, endPosition);
            do {
                long fromMs = best.isPresent() ? Moment.later(best.get().timestampMs(), 1) : timestampMs;
                Optional<FoundOffset> found = lookInto(batches.read(), fromMs, goal);
                best = found.isPresent() ? found : best;
            } while ((best.isEmpty() || goal == Goal.NEWEST)
                    && batches.next().position() < endPosition
                    && batches.next().offset() < span.toOffset());
        }
        return best;
    }

    private Optional<FoundOffset> lookInto(RecordBatch stored, long fromMs, Goal goal) {
        RecordBatch header = LegacyMessage.headerOf(stored);
        if (header.maxTimestamp() < fromMs
                || header.lastOffset() < span.fromOffset()
                || header.lastOffset() >= span.toOffset()) {
            return Optional.empty();
        }
        boolean isLegacy = LegacyMessage.hasMagic(stored);
        if (isLegacy && !LegacyMessage.isCompressed(stored.bytes())) {
            return Optional.of(
                    new FoundOffset(header.baseOffset(), header.maxTimestamp(), RecordBatch.NO_LEADER_EPOCH));
        }
        FoundOffset best = null;
        try (TimedRecords records = isLegacy
                ? PackedMessages.open(stored.bytes(), BatchRules.DEFAULT_UNPACKED_BYTES_MAX)
                : RecordScan.open(stored, BatchRules.DEFAULT_UNPACKED_BYTES_MAX, 0)) {
            while ((best == null || goal == Goal.NEWEST) && records.advance()) {
                boolean isBetter =
                        best == null ? records.timestamp() >= fromMs : records.timestamp() > best.timestampMs();
                if (isBetter && records.offset() >= span.fromOffset()) {
                    best = new FoundOffset(records.offset(), records.timestamp(), header.partitionLeaderEpoch());
                }
            }
        } catch (MalformedMessage unreadable) {
            // The producer has sent invalid records in a valid batch.
            LOG.warn(
                    "Skipping the batch at offset {} of {}, whose records are invalid: {}",
                    header.baseOffset(),
                    span.segment().partition(),
                    unreadable.getMessage());
        }
        return Optional.ofNullable(best);
    }
}
