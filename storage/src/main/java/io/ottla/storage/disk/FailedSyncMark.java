package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The empty file {@value #FILE_NAME}. It tells the next start that the page cache may show bytes which the data folder's
 * disk lacks. It needs no fsync, since it only has to last as long as that cache.
 */
public final class FailedSyncMark {
    public static final String FILE_NAME = "ottla-failed-sync";

    private static final Logger LOG = LoggerFactory.getLogger(FailedSyncMark.class);

    private FailedSyncMark() {}

    public static void set(Disk disk, Path logDir) {
        try {
            disk.open(logDir.resolve(FILE_NAME), Disk.Mode.CREATE).close();
        } catch (IOException refused) {
            LOG.warn(
                    "Could not create {} in {}. Unmount and mount its volume before the next start: {}",
                    FILE_NAME,
                    logDir,
                    refused.getMessage());
        }
    }

    /** Sets the mark if this is a failed fsync. The process may end before the folder is taken offline. */
    public static void setAfter(IOException failure, Disk disk, Path logDir) {
        if (failure instanceof FailedSyncException) {
            set(disk, logDir);
        }
    }

    /** True also if the disk does not tell. */
    public static boolean isSet(Disk disk, Path logDir) {
        try {
            return disk.exists(logDir.resolve(FILE_NAME));
        } catch (IOException unknown) {
            return true;
        }
    }

    /** Call this when all logs in the folder are recovered. */
    public static void clear(Disk disk, Path logDir) {
        try {
            disk.delete(logDir.resolve(FILE_NAME));
        } catch (IOException refused) {
            LOG.warn("Could not delete {} in {}: {}", FILE_NAME, logDir, refused.getMessage());
        }
    }
}
