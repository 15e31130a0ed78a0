package io.ottla.storage.segment;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.Fsync;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Renames files that are to be deleted. Readers that have such a file open can finish before it is deleted. */
public final class DeletedName {
    private DeletedName() {}

    /**
     * Renames {@code file} to {@code marked}, and returns the new name. A full disk may have no room for the new name.
     * Then the file is deleted at once, and the result is empty, as it is for a missing file.
     */
    public static Optional<Path> give(Disk disk, Path file, Path marked) throws IOException {
        // An earlier compaction may have left this name, and Windows replaces no file that a reader has open.
        disk.delete(marked);
        try {
            disk.rename(file, marked);
            return Optional.of(marked);
        } catch (DiskFullException full) {
            delete(disk, file);
            return Optional.empty();
        } catch (NoSuchFileException removedByHand) {
            return Optional.empty();
        }
    }

    /**
     * Deletes a file that a log has dropped. Before a segment's records go, the list of segments is forced, since a power
     * failure could otherwise bring back a list that names them.
     */
    public static void delete(Disk disk, Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".log") || name.endsWith(".log.deleted")) {
            Fsync.ifPresent(disk, file.resolveSibling(SegmentFileName.LIST));
        }
        disk.delete(file);
    }
}
