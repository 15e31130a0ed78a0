package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.PartitionMetadataFile;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.RebuildFile;
import io.ottla.storage.log.state.StoredMarks;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a recovery knows of a log before it opens a segment.
 *
 * @param health collects the verdicts. A log without other replicas drops them, since nothing could repair it
 * @param names all files in the folder, including those that {@link LeftoverFiles} has deleted
 */
record FoundLog(
        RecoveryRequest request,
        boolean hasOtherReplicas,
        ExpectedLog expected,
        LogHealth health,
        ListCheck listCheck,
        List<String> names,
        LeftoverFiles.Remains files,
        StoredMarks marks) {
    private static final ExpectedLog NOTHING = new ExpectedLog(LogCondition.SOUND, 0, 0, Set.of());

    /** Lists the folder, and clears it of the files that are no part of the log. */
    static FoundLog gather(Disk disk, RecoveryRequest request, Optional<ExpectedLog> ofReplica) throws IOException {
        ExpectedLog expected = ofReplica.orElse(NOTHING);
        LogHealth health = new LogHealth(expected.condition());
        List<String> names =
                UnreadableEnd.finishInterrupted(disk, request.folder(), RebuildFile.reveal(disk, request.folder()));
        if (!request.cleanShutdown() && names.equals(List.of(PartitionMetadataFile.NAME))) {
            finishCreation(disk, request.folder());
        }
        StoredMarks marks = StoredMarks.take(disk, request.folder(), names);
        health.noteRebuild(marks.rebuild());
        ListCheck check = new ListCheck(disk, request, expected, health, names);
        boolean isListed = check.list().isComplete();
        if (isListed) {
            names = new ListedFiles(disk, request, expected, health, check.list())
                    .arrange(names, marks.offset(Mark.REMOVED));
        }
        LeftoverFiles.Remains files = new LeftoverFiles(disk, request.folder(), isListed).clear(names);
        return new FoundLog(request, ofReplica.isPresent(), expected, health, check, names, files, marks);
    }

    /**
     * Forces the topic's id to disk, after the broker was killed while it created the log. Without the id, a later topic
     * of the same name could take over the log.
     */
    private static void finishCreation(Disk disk, Path folder) throws IOException {
        try (DiskFile file = disk.open(folder.resolve(PartitionMetadataFile.NAME), Disk.Mode.WRITE)) {
            file.force();
        }
        disk.forceDirectory(folder);
    }

    List<Long> baseOffsets(SegmentFileName.Kind kind) {
        return files.names().stream()
                .filter(name -> name.kind() == kind)
                .map(SegmentFileName::baseOffset)
                .sorted()
                .toList();
    }

    /** The end of the damage that an earlier run has found at this offset; 0 if there is none. */
    long knownDamageEnd(long offset) {
        return expected.condition().withoutRebuild().stream()
                .filter(range -> range.contains(offset))
                .mapToLong(OffsetRange::toOffset)
                .findFirst()
                .orElse(0);
    }
}
