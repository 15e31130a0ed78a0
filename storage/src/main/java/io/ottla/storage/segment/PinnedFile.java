package io.ottla.storage.segment;

import io.ottla.storage.disk.AdvisedFile;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.FailedSyncException;
import io.ottla.storage.disk.Fsync;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open file with an owner, such as a log, and a count of its pins: slices that are being sent to clients, flushes in
 * the background. It closes when its owner has released it and no pin is left. Until then, it counts in a {@link
 * FileBudget}. Any thread may pin and unpin, hence the atomic count.
 */
public final class PinnedFile {
    private static final Logger LOG = LoggerFactory.getLogger(PinnedFile.class);

    private static final int OWNER = 1;
    private static final int PIN = 2;

    private final DiskFile file;
    private final String name;
    private final FileBudget budget;

    /** The sum of {@link #OWNER}, until the release, and of {@link #PIN} for each pin. */
    private final AtomicInteger holders = new AtomicInteger(OWNER);

    private final AtomicInteger readers = new AtomicInteger();

    private volatile FailedSyncException failure;
    private volatile boolean hasFailedRead;

    /** Null until the owner asks for it. */
    private volatile AdvisedFile advised;

    /** True if {@link #advised} may keep a descriptor, which counts in the budget. */
    private volatile boolean keepsAdvised;

    /** The caller is the owner. */
    public PinnedFile(DiskFile file, String name, FileBudget budget) {
        this.file = file;
        this.name = name;
        this.budget = budget;
        budget.countOpen(1);
    }

    public DiskFile file() {
        return file;
    }

    public FileBudget budget() {
        return budget;
    }

    /** The same file, for advice to the page cache. It closes with this one. Only the owner calls it. */
    AdvisedFile advised(Supplier<AdvisedFile> first) {
        if (advised == null) {
            advised = first.get();
            keepsAdvised = budget.hasSpareFiles();
            if (keepsAdvised) {
                budget.countOpen(1);
            } else {
                advised.close();
            }
        }
        return advised;
    }

    /** Adds a pin. To be called only while the owner or another pin keeps the file open. */
    public PinnedFile pin() {
        int before = holders.getAndAdd(PIN);
        if (before <= 0) {
            throw new IllegalStateException(name + " is closed already");
        }
        return this;
    }

    /** Forces the file, which the caller keeps open. After a failure, it fails for all its other holders too. */
    public void force() throws FailedSyncException {
        try {
            Fsync.once(file);
        } catch (FailedSyncException refused) {
            failure = refused;
        }
        checkSynced();
    }

    /** Like {@link #force}, for a caller without a pin. Returns false if the file is closed. */
    public boolean forceIfOpen() throws FailedSyncException {
        if (holders.getAndUpdate(count -> count > 0 ? count + PIN : count) <= 0) {
            checkSynced();
            return false;
        }
        try {
            force();
            return true;
        } finally {
            unpin();
        }
    }

    private void checkSynced() throws FailedSyncException {
        if (failure != null) {
            throw failure;
        }
    }

    /** Removes a pin. To be called once for each, from any thread. */
    public void unpin() {
        int left = holders.addAndGet(-PIN);
        if (left < 0) {
            throw new IllegalStateException(name + " was unpinned more often than pinned");
        }
        closeIfUnused(left);
    }

    /**
     * Notes that one of the pins is a reader's. Only these count against other readers: the pins of flushes would keep
     * records from consumers for as long as the disk is slow.
     */
    public void addReader() {
        if (readers.getAndIncrement() == 0) {
            budget.countRead(1);
        }
    }

    /** To be called once for each {@link #addReader}, from any thread. */
    public void removeReader() {
        if (readers.decrementAndGet() == 0) {
            budget.countRead(-1);
        }
    }

    /** Tells the owner that a reader could not send or copy bytes. Any thread may call it. */
    public void noteFailedRead() {
        hasFailedRead = true;
    }

    /** True once after {@link #noteFailedRead}. Only the owner calls it. */
    boolean takeFailedRead() {
        if (!hasFailedRead) {
            return false;
        }
        hasFailedRead = false;
        return true;
    }

    /** Ends the owner's use. To be called once. */
    public void release() {
        closeIfUnused(holders.addAndGet(-OWNER));
    }

    private void closeIfUnused(int holdersLeft) {
        if (holdersLeft == 0) {
            budget.countOpen(keepsAdvised ? -2 : -1);
            if (keepsAdvised) {
                advised.close();
            }
            try {
                file.close();
            } catch (IOException failure) {
                LOG.warn("Could not close {}: {}", name, failure.getMessage());
            }
        }
    }
}
