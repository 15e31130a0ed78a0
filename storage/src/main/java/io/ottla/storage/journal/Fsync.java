package io.ottla.storage.journal;

import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.ShortageException;
import java.io.IOException;

/** An fsync that is never tried again. After a failure, the kernel may drop the data, and report success at the next try. */
final class Fsync {
    private Fsync() {}

    /** Reports even a full disk as a lasting failure. */
    static void once(DiskFile file) throws IOException {
        try {
            file.forceData();
        } catch (ShortageException shortage) {
            throw new IOException("fsync has failed: " + shortage.getMessage(), shortage);
        }
    }
}
