package io.ottla.storage.log.partition;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The durable part of a {@link LogCopy}, from which a move goes on after a restart. It is a file in the copy's folder.
 *
 * @param digest the sum of the checksums of all batches below {@code endOffset}
 * @param closedOffset the end of the log's closed segments
 * @param restBytes the size of those that had yet to be copied. Any compaction of them would change it
 * @param cleanedOffset the log's cleaned offset, or 0
 */
public record CopyCheckpoint(long endOffset, long digest, long closedOffset, long restBytes, long cleanedOffset) {
    private static final String FILE_NAME = "move-checkpoint";

    /** Empty if the file is missing or damaged. */
    public static Optional<CopyCheckpoint> read(Disk disk, Path folder) throws IOException {
        return AtomicFile.read(disk, folder.resolve(FILE_NAME))
                .flatMap(SealedText::parse)
                .map(List::getFirst)
                .map(words -> words.stream().map(Long::valueOf).toList())
                .map(values ->
                        new CopyCheckpoint(values.get(0), values.get(1), values.get(2), values.get(3), values.get(4)));
    }

    /** True unless the log has since lost tombstones or markers that the copy lacks. */
    boolean hasRestIn(PartitionLog log) {
        long removedOffset = log.compactor().marks().get().removedOffset();
        return removedOffset <= endOffset
                || (removedOffset <= closedOffset
                        && log.compactor().bytesOfSegments(endOffset, closedOffset) == restBytes);
    }

    /** True unless the log was compacted further than the copy. */
    boolean isAsCleanAs(PartitionLog log) {
        return log.compactor().cleanedOffset().orElse(0) <= cleanedOffset;
    }

    void write(Disk disk, Path folder) throws IOException {
        AtomicFile.replace(
                disk,
                folder.resolve(FILE_NAME),
                SealedText.format(List.of(
                        endOffset + " " + digest + " " + closedOffset + " " + restBytes + " " + cleanedOffset)));
    }

    static void delete(Disk disk, Path folder) throws IOException {
        disk.delete(folder.resolve(FILE_NAME));
        disk.forceDirectory(folder);
    }
}
