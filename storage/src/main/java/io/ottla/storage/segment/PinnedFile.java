package io.ottla.storage.segment;

import io.ottla.storage.disk.DiskFile;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open file with a count of its users: the log, slices that are being sent to clients, flushes in the background.
 * The last user to {@link #unpin} closes the file. Any thread may pin and unpin, hence the atomic count.
 */
public final class PinnedFile {
    private static final Logger LOG = LoggerFactory.getLogger(PinnedFile.class);

    private final DiskFile file;
    private final String name;
    private final AtomicInteger holders = new AtomicInteger(1);

    /** The caller is the first user. */
    public PinnedFile(DiskFile file, String name) {
        this.file = file;
        this.name = name;
    }

    public DiskFile file() {
        return file;
    }

    /** Adds a user. To be called only while another user keeps the file open. */
    public PinnedFile pin() {
        if (holders.getAndIncrement() <= 0) {
            throw new IllegalStateException(name + " is closed already");
        }
        return this;
    }

    /** Removes a user. To be called once for each pin, from any thread. */
    public void unpin() {
        int left = holders.decrementAndGet();
        if (left < 0) {
            throw new IllegalStateException(name + " was unpinned more often than pinned");
        }
        if (left == 0) {
            try {
                file.close();
            } catch (IOException failure) {
                LOG.warn("Could not close {}: {}", name, failure.getMessage());
            }
        }
    }
}
