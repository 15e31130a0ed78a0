package io.ottla.storage.log.repair;

import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.CutRecords;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.Damage;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the bytes of the records that a repair leaves out, for {@code ottla salvage}. Each range of offsets gets a
 * {@link CutFile}, from the end of the batch before the range to the start of the batch after it. Owned by a {@link
 * SegmentRepair}.
 */
final class DroppedBytes {
    private final RepairPlan plan;
    private final long highWatermark;
    private final int committedEpoch;
    private final long nowMs;
    private final List<CutFile> files = new ArrayList<>();
    private List<OffsetRange> ranges = List.of();
    private Optional<OffsetRange> surplus = Optional.empty();

    DroppedBytes(RepairPlan plan, long highWatermark, int committedEpoch, long nowMs) {
        this.plan = plan;
        this.highWatermark = highWatermark;
        this.committedEpoch = committedEpoch;
        this.nowMs = nowMs;
    }

    void add(OffsetRange range) {
        ranges = range.addedTo(ranges);
    }

    /** Adds batches that a compacted source lacks. There may be thousands of such gaps, so one file spans them all. */
    void addSurplus(OffsetRange gap) {
        surplus = Optional.of(new OffsetRange(surplus.orElse(gap).fromOffset(), gap.toOffset()));
    }

    /** The files that {@link #write} has written. */
    List<CutFile> files() {
        return files;
    }

    /** Writes and forces the files. A range without bytes, as that of a lost segment, gets none. */
    void write() throws IOException {
        LogSegment old = new LogSegment(plan.newPool(), plan.folder(), plan.segment(), 0, 0);
        try {
            if ((ranges.isEmpty() && surplus.isEmpty()) || !old.hasStoredBytes()) {
                return;
            }
            for (OffsetRange range : ranges) {
                write(old, range, CutFile.Reason.LOST);
            }
            if (surplus.isPresent()) {
                write(old, surplus.get(), CutFile.Reason.DIVERGED);
            }
        } finally {
            old.close();
        }
    }

    private void write(LogSegment old, OffsetRange range, CutFile.Reason reason) throws IOException {
        int start = endOfBatchBefore(old, range.fromOffset());
        int end = startOfBatchFrom(old, range.toOffset());
        if (start < end) {
            CutFile file =
                    new CutFile(range.fromOffset(), nowMs, range.toOffset(), highWatermark, committedEpoch, reason);
            CutRecords.copy(
                    plan.disk(),
                    pathOf(file),
                    end - start,
                    (position, block) -> old.readAround(start + Math.toIntExact(position), block));
            files.add(file);
        }
    }

    /** Deletes the files, since the old segment stays. */
    void discard() throws IOException {
        for (CutFile file : files) {
            plan.disk().delete(pathOf(file));
        }
    }

    private Path pathOf(CutFile file) {
        return plan.folder().resolve(file.name());
    }

    private static int endOfBatchBefore(LogSegment old, long offset) throws IOException {
        Optional<RecordBatch> before = old.headerBefore(offset);
        try {
            return before.isEmpty()
                    ? 0
                    : old.positionOf(before.get().baseOffset()) + before.get().sizeInBytes();
        } catch (CorruptLogException damaged) {
            return 0;
        }
    }

    private static int startOfBatchFrom(LogSegment old, long offset) throws IOException {
        for (long next = offset; next != Damage.SEGMENT_END; ) {
            try {
                return old.positionOf(next);
            } catch (CorruptLogException damaged) {
                next = damaged.damage().toOffset() > next ? damaged.damage().toOffset() : Damage.SEGMENT_END;
            }
        }
        return old.sizeBytes();
    }
}
