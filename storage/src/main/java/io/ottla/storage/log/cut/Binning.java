package io.ottla.storage.log.cut;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.log.BinnedSegment;
import io.ottla.storage.log.environment.SegmentBin;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.retention.Retention;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.DeletedName;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the records that a log gives up before their time, as {@link BinnedSegment}s. Copies no bytes. Made for one step of
 * {@link LogRetention}.
 *
 * <p>A follower does not learn why its leader's start has moved. So each replica judges for itself, by the age of the last
 * deleted record and by the size of the remaining ones.
 */
record Binning(LogState log, SegmentBin bin) {

    /** True if records were deleted since the last step, and the bin wants them. */
    boolean isDue(long nowMs) throws IOException {
        long startOffset = log.offsets().logStartOffset();
        if (startOffset <= firstOffsetIn(log.segments().first())) {
            return false;
        }
        Optional<Retention> yardstick = bin.yardstickOf(log.folder().partition(), nowMs);
        try {
            return yardstick.isPresent() && keeps(yardstick.get(), startOffset, nowMs);
        } catch (NoSuchFileException | CorruptLogException unreadable) {
            return false;
        }
    }

    private long firstOffsetIn(LogSegment segment) {
        return Math.max(segment.baseOffset(), log.offsets().settledStartOffset());
    }

    private boolean keeps(Retention retention, long startOffset, long nowMs) throws IOException {
        int index = log.segments().floor(startOffset - 1);
        LogSegment last = log.segments().get(index);
        boolean isWhole = log.offsets().endOfSegment(index) <= startOffset;
        if (retention.retentionBytes() >= 0) {
            long deletedBytes = isWhole ? last.sizeBytes() : last.positionOf(startOffset);
            for (LogSegment earlier : log.segments().view().subList(0, index)) {
                deletedBytes += earlier.sizeBytes();
            }
            if (log.segments().sizeBytes() - deletedBytes >= retention.retentionBytes()) {
                return false;
            }
        }
        if (retention.retentionMs() < 0) {
            return true;
        }
        long writtenMs = isWhole
                ? last.newestMs()
                : last.headerBefore(startOffset).map(RecordBatch::maxTimestamp).orElse(0L);
        long arrivedMs = log.marks().arrivals().timeMsAt(startOffset - 1);
        return Math.max(writtenMs, arrivedMs) >= log.environment().expiryMs(nowMs) - retention.retentionMs();
    }

    /** Renames segments that the log has just removed from its start. Their other files are deleted as usual. */
    void keep(List<LogSegment> removed, long nowMs) throws IOException {
        // A start that goes back to an earlier list would miss these segments.
        log.segmentList().force();
        for (int i = 0; i < removed.size(); i++) {
            LogSegment segment = removed.get(i);
            LogSegment next =
                    i + 1 < removed.size() ? removed.get(i + 1) : log.segments().first();
            var file = new BinnedSegment(segment.baseOffset(), true, firstOffsetIn(segment), next.baseOffset(), nowMs);
            if (file.firstOffset() < file.endOffset()) {
                segment.close();
                DeletedName.give(log.folder().disk(), pathOf(file.segmentName()), pathOf(file.name()));
            }
        }
    }

    /** Notes the deleted records of the segment in which the log's start lies, and tells the bin of all new files. */
    void end(long nowMs) throws IOException {
        LogSegment first = log.segments().first();
        long startOffset = log.offsets().logStartOffset();
        if (log.segments().floor(startOffset) == 0 && firstOffsetIn(first) < startOffset) {
            var part = new BinnedSegment(first.baseOffset(), false, firstOffsetIn(first), startOffset, nowMs);
            try {
                log.folder().disk().open(pathOf(part.name()), Disk.Mode.CREATE).close();
            } catch (DiskFullException full) {
                // A full disk has no bin.
            }
        }
        bin.noteSegments(log.folder().partition());
    }

    private Path pathOf(String name) {
        return log.folder().resolve(name);
    }
}
