package io.ottla.storage.log.environment;

/**
 * Helps to estimate which records are in the kernel's page cache. Counts the bytes that logs write, or read from disk.
 * After a fixed number of bytes, a new age begins. Data counts as cached if it was used in the current or the previous
 * age. All logs of one thread share a clock, and only that thread uses it.
 */
public final class CacheClock {
    private final long ageBytes;
    private long passedBytes;

    /** @param cachedBytes how much recent data the kernel probably keeps in memory */
    CacheClock(long cachedBytes) {
        this.ageBytes = Math.max(1, cachedBytes / 2);
    }

    /** Counts bytes that were written, or read from disk. */
    public void passed(long bytes) {
        passedBytes += bytes;
    }

    /** The part of the page cache that the logs of this thread probably have. */
    public long cachedBytes() {
        return 2 * ageBytes;
    }

    /** The current age. */
    public long age() {
        return passedBytes / ageBytes;
    }
}
