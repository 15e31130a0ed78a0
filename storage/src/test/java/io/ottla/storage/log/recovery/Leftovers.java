package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** Lets the tests of other packages clear a folder, as a recovery does first. */
public final class Leftovers {
    private Leftovers() {}

    /** The base offsets of the segments whose records are missing. */
    public static Set<Long> vanishedIn(Disk disk, Path folder) throws IOException {
        return new LeftoverFiles(disk, folder).clear(disk.list(folder)).vanished();
    }
}
