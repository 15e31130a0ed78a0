package io.ottla.storage.log;

import io.ottla.storage.disk.FailedSyncException;
import io.ottla.storage.disk.NameTooLongException;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.disk.ShortageException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The disk has refused an operation. The files keep their records, but the log's state in memory may be ahead of them.
 * Do not use the log any more, except after a {@link Shortage}. If {@link #concernsLogDir} is true, no log in the data
 * folder can be used.
 */
public class StorageFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Path logDir;

    /** A failure after which the log cannot be used. */
    public StorageFailure(Path logDir, String doing, IOException cause) {
        super("I/O error in log dir " + logDir + " while " + doing + ": " + RefusalReason.of(cause), cause);
        this.logDir = logDir;
    }

    /** Call this if the operation has changed nothing. The result can be a {@link Shortage}. */
    public static StorageFailure of(Path logDir, String doing, IOException cause) {
        return cause instanceof ShortageException shortage
                ? new Shortage(logDir, doing, shortage)
                : new StorageFailure(logDir, doing, cause);
    }

    /**
     * True if the whole data folder has failed; false for a shortage, and for a single file that cannot be accessed.
     */
    public boolean concernsLogDir() {
        return concernsLogDir(getCause());
    }

    /** Like {@link #concernsLogDir()}, for files that the caller deletes. A missing one, or bytes that a failed fsync has dropped, are then no loss. */
    public boolean outlastsItsFiles() {
        return !(getCause() instanceof NoSuchFileException)
                && concernsLogDir(getCause() instanceof FailedSyncException sync ? sync.getCause() : getCause());
    }

    private static boolean concernsLogDir(Throwable cause) {
        return switch (cause) {
            case ShortageException passing -> false;
            case NoPermissionException oneFile -> false;
            case NameTooLongException oneFile -> false;
            default -> true;
        };
    }

    /** The data folder, an entry of {@code log.dirs}. */
    public Path logDir() {
        return logDir;
    }
}
