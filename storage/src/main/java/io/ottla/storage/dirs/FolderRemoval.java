package io.ottla.storage.dirs;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.state.RebuildFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renames the folders of logs that are no longer used. {@link #rename} keeps the renamed folder. {@link #delete}
 * returns a deletion for the caller to run later. Owned by {@link LogDirs}, and used only by its thread.
 */
final class FolderRemoval {
    private static final Logger LOG = LoggerFactory.getLogger(FolderRemoval.class);

    private final Disk disk;
    /** The data folders in which a power failure could undo a removal. */
    private final Set<LogDir> unforced = new LinkedHashSet<>();

    /** @param dirs the data folders in use. After a kill, removals of the last run may not be durable yet */
    FolderRemoval(Disk disk, List<LogDir> dirs) {
        this.disk = disk;
        dirs.stream().filter(dir -> !dir.cleanShutdown()).forEach(unforced::add);
    }

    /**
     * Makes removals durable in all data folders except {@code dir}. Called before a log is created in {@code dir}.
     * Without this call, a power failure could bring back an earlier log of the same partition in another data folder.
     * The broker does not start with two logs of one partition.
     */
    void forceAllBut(LogDir dir) {
        for (LogDir other : List.copyOf(unforced)) {
            if (!other.equals(dir)) {
                force(other);
            }
        }
    }

    private void force(LogDir dir) {
        try {
            disk.forceDirectory(dir.path());
            unforced.remove(dir);
        } catch (NoPermissionException unreadable) {
            // The new log is created all the same. Each later creation tries to force this folder again, in case the
            // operator has corrected its permissions.
        } catch (IOException refused) {
            StorageFailure failure = StorageFailure.of(dir.path(), "removing logs", refused);
            if (failure.concernsLogDir()) {
                unforced.remove(dir);
            }
            throw failure;
        }
    }

    /**
     * Renames the folder of an unused log. A power failure may undo this. The next start then finds the log under its
     * old name.
     */
    Path rename(LogDir dir, Path folder, String newName) {
        Path renamed = dir.path().resolve(newName);
        unforced.add(dir);
        try {
            disk.rename(folder, renamed);
            return renamed;
        } catch (IOException refused) {
            throw StorageFailure.of(dir.path(), "renaming " + folder + " to " + newName, refused);
        }
    }

    /**
     * Renames a log's folder to {@code deletedName}, and returns its deletion, to be run at {@code dueMs}. If the disk
     * is too full for the new name, deletes the folder at once and returns empty. Also empty if the folder is gone.
     */
    Optional<PendingDeletions.Deletion> delete(LogDir dir, Path folder, String deletedName, long dueMs) {
        Path renamed = dir.path().resolve(deletedName);
        unforced.add(dir);
        try {
            disk.rename(folder, renamed);
            return Optional.of(deletionOf(dir, renamed, dueMs));
        } catch (DiskFullException full) {
            deletionOf(dir, folder, deletedName, dueMs).run(disk);
            return Optional.empty();
        } catch (NoSuchFileException removedByHand) {
            dir.checkPresent();
            return Optional.empty();
        } catch (IOException refused) {
            throw StorageFailure.of(dir.path(), "renaming " + folder + " to " + deletedName, refused);
        }
    }

    /** Lets Kafka start beside the stray and deleted logs of a data folder, even if they were being rebuilt. */
    void hideRebuildsIn(LogDir dir) throws IOException {
        disk.list(dir.path()).stream()
                .filter(name -> PartitionFolder.State.STRAY.isOf(name) || PartitionFolder.State.DELETED.isOf(name))
                .forEach(name -> hideRebuild(disk, dir.path().resolve(name)));
    }

    /** A failure does Ottla no harm, and Kafka names the file that it refuses. */
    static void hideRebuild(Disk disk, Path unusedLog) {
        try {
            RebuildFile.hide(disk, unusedLog);
        } catch (IOException refused) {
            LOG.debug("Could not look for a rebuild in {}", unusedLog, refused);
        }
    }

    /** Returns the deletion of a renamed folder, to be run at {@code dueMs}. Files of a reversal stay, in a stray folder. */
    PendingDeletions.Deletion deletionOf(LogDir dir, Path folder, long dueMs) {
        return deletionOf(dir, folder, folder.getFileName().toString(), dueMs);
    }

    private static PendingDeletions.Deletion deletionOf(LogDir dir, Path folder, String deletedName, long dueMs) {
        Path stray = dir.path().resolve(PartitionFolder.keptNameOf(deletedName));
        return new PendingDeletions.Deletion(dir.path(), List.of(folder), dueMs, Optional.of(stray));
    }
}
