package io.ottla.storage.log.state;

import io.ottla.storage.log.BinnedSegment;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.segment.SegmentFacts;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files of a log as its recovery left them.
 *
 * @param folder the partition's folder
 * @param segments at least one, sorted by base offset
 * @param snapshots the offsets of the producer snapshots, ascending
 * @param unchanged true if the recovery had nothing to repair, as after a clean stop. Then the next clean stop writes
 *     nothing, unless the log changes before it
 * @param list empty if the log has no list of segments yet
 * @param recoveredMs when the recovery ran
 */
public record RecoveredFiles(
        Path folder,
        List<SegmentFacts> segments,
        List<Long> snapshots,
        List<CutFile> cutFiles,
        List<BinnedSegment> binned,
        boolean unchanged,
        Optional<SegmentList> list,
        StoredMarks marks,
        long recoveredMs) {

    /**
     * Returns the same files in a folder with a new name. The log's epochs and producers may be newer in memory than in
     * the files. So {@code unchanged} is false, and the next clean stop writes the epochs and producers.
     */
    RecoveredFiles movedTo(Path newFolder) {
        return new RecoveredFiles(newFolder, segments, snapshots, cutFiles, binned, false, list, marks, recoveredMs);
    }
}
