package io.ottla.storage.log;

import io.ottla.storage.disk.ShortageException;
import java.nio.file.Path;

/**
 * The disk is full, or no more files can be opened. The method that throws this can be called again later. If it is a
 * method of {@code PartitionLog}, the log can still be used, and has lost no written record.
 */
public final class Shortage extends StorageFailure {
    private static final long serialVersionUID = 1L;

    public Shortage(Path logDir, String doing, ShortageException cause) {
        super(logDir, doing, cause);
    }
}
