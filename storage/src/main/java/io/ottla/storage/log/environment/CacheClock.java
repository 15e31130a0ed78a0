package io.ottla.storage.log.environment;

/**
 * Helps to estimate which records are in the kernel's page cache. Counts the bytes that logs write, or read from disk.
 * After a fixed number of bytes, a new age begins. Data counts as cached if it was used in the current or the previous
 * age. All logs of one thread share a clock, and only that thread uses it.
 */
public final class CacheClock {
    private final long ageBytes;
    private long passedBytes;

    /** The room that evictions have made, and that later bytes have not filled yet. */
    private long freedBytes;

    /** @param cachedBytes how much recent data the kernel probably keeps in memory */
    CacheClock(long cachedBytes) {
        this.ageBytes = Math.max(1, cachedBytes / 2);
    }

    /** Counts bytes that were written, or read from disk. */
    public void passed(long bytes) {
        long refilled = Math.min(bytes, freedBytes);
        freedBytes -= refilled;
        passedBytes += bytes - refilled;
    }

    /** Counts bytes that the broker has evicted itself. As many new bytes displace nothing. */
    public void evicted(long bytes) {
        freedBytes = Math.min(freedBytes + bytes, cachedBytes());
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
