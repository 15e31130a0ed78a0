package io.ottla.storage.dirs;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.journal.JournalMark;
import io.ottla.storage.log.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Replaces a partition's log by its finished copy in another data folder. Each step is durable before the next one
 * begins.
 *
 * <pre>
 *   1  a/t-0 → a/t-0.&lt;id&gt;-delete
 *   2  b/t-0.&lt;id&gt;-future → b/t-0
 * </pre>
 *
 * <p>After a crash before step 1, the restart drops the copy and moves the log again. After a crash between the steps,
 * the restart runs step 2.
 *
 * @param current the folder of the log, which is closed
 * @param deleted the new name of that folder
 * @param future the folder of the copy, which is flushed
 * @param live the new name of that folder
 */
public record ReplicaSwap(Path current, Path deleted, Path future, Path live) {
    /**
     * Runs both steps.
     *
     * @throws StorageFailure when the disk refuses; the renames are undone as far as possible. It is a {@code
     *     Shortage}, after which the log stays in use, only if both folders have their old names
     */
    public void run(Disk disk) {
        forceJournaled(disk);
        try {
            rename(disk, current, deleted);
            rename(disk, future, live);
        } catch (StorageFailure failure) {
            takeBack(disk, live, future, failure);
            takeBack(disk, deleted, current, failure);
            throw isUndone(disk, failure) ? failure : lasting(failure);
        }
    }

    /** The journal takes a renamed log for a deleted one, but the rename may be undone. */
    private void forceJournaled(Disk disk) {
        try {
            for (JournalMark mark : JournalMark.in(current, disk.list(current))) {
                mark.forceSegment(disk);
            }
        } catch (IOException refused) {
            throw StorageFailure.of(current.toAbsolutePath().getParent(), "flushing " + current, refused);
        }
    }

    private boolean isUndone(Disk disk, StorageFailure failure) {
        try {
            return disk.exists(current) && !disk.exists(live);
        } catch (IOException unknown) {
            failure.addSuppressed(unknown);
            return false;
        }
    }

    /** The next start may take the copy for the log, so further appends to the old log would be lost. */
    private StorageFailure lasting(StorageFailure failure) {
        StorageFailure lasting = new StorageFailure(
                failure.logDir(), "replacing " + current + " by its copy", (IOException) failure.getCause());
        lasting.addSuppressed(failure);
        return lasting;
    }

    /**
     * Undoes a rename, if it has happened. A step can fail after its rename, while it makes the new name durable.
     */
    private static void takeBack(Disk disk, Path from, Path to, StorageFailure failure) {
        try {
            if (disk.exists(from)) {
                disk.rename(from, to);
                disk.forceDirectory(to.toAbsolutePath().getParent());
            }
        } catch (IOException refused) {
            failure.addSuppressed(refused);
        }
    }

    static void rename(Disk disk, Path from, Path to) {
        Path logDir = from.toAbsolutePath().getParent();
        try {
            disk.rename(from, to);
            disk.forceDirectory(logDir);
        } catch (IOException refused) {
            throw StorageFailure.of(logDir, "renaming " + from + " to " + to.getFileName(), refused);
        }
    }
}
