package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Lets the tests of other packages clear a folder, as a recovery does first. */
public final class Leftovers {
    private Leftovers() {}

    /** The index files that tell of a lost segment. */
    public static List<SegmentFileName> orphansIn(Disk disk, Path folder) throws IOException {
        return new LeftoverFiles(disk, folder, false).clear(disk.list(folder)).orphans();
    }
}
