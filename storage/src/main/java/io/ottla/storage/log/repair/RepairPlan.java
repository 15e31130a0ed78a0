package io.ottla.storage.log.repair;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.log.SegmentConfig;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.SegmentFacts;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The facts about a damaged segment when its repair begins. Immutable.
 *
 * @param earlier the segments before it. They are read only if the producers' snapshot at its start is lost
 * @param range its offsets, without those below the log's start
 * @param damage the known damage within the range, ascending
 * @param lastingDamage the log's damage without its read errors
 * @param hasAllAborts false if the segment stands for a lost or shortened one, whose aborts its transaction index may lack
 * @param rebuild empty if only this segment is repaired
 * @param followsDivergence true if a truncation has begun the rebuild, and its saved records are still kept
 * @param rewrites how often the log's files had been compacted or truncated
 */
record RepairPlan(
        Disk disk,
        Path folder,
        SegmentFacts segment,
        List<SegmentFacts> earlier,
        OffsetRange range,
        List<OffsetRange> damage,
        List<OffsetRange> lastingDamage,
        boolean hasAllAborts,
        Optional<Rebuild> rebuild,
        boolean followsDivergence,
        List<EpochEntry> epochs,
        SegmentConfig config,
        long rewrites) {
    /** A segment and its three indexes. */
    private static final int OPEN_FILES = 4;

    /** All records below this offset are taken from another replica, whatever the segment has. */
    long fetchedEndOffset() {
        return rebuild.filter(Rebuild::fetches)
                .map(progress -> Math.min(progress.fetchedEndOffset(), range.toOffset()))
                .orElse(0L);
    }

    FilePool newPool() {
        return FilePool.forOneTask(disk, OPEN_FILES);
    }
}
