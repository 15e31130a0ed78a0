package io.ottla.storage.job;

/**
 * Limits the rate at which one thread reads and writes, by telling that thread how long to pause after each operation.
 */
public final class IoBudget {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    /**
     * After a break, a thread may read or write without a pause as much as its limit allows in 100 ms. At 10 MB/s, that
     * is 1 MB.
     */
    private static final long CATCH_UP_NANOS = NANOS_PER_SECOND / 10;

    /** The earliest time for the next operation. */
    private long paidUntilNanos = Long.MIN_VALUE;

    /**
     * The time to pause after {@code bytes} were read or written.
     *
     * @param bytesPerSecond the limit for reading and writing together; a very large number for no limit
     */
    public long pauseNanos(long bytes, double bytesPerSecond, long nowNanos) {
        if (!(bytesPerSecond > 0)) {
            throw new IllegalArgumentException("a rate must be above 0, and is " + bytesPerSecond);
        }
        long costNanos = (long) Math.min(Long.MAX_VALUE / 4.0, bytes / bytesPerSecond * NANOS_PER_SECOND);
        boolean first = paidUntilNanos == Long.MIN_VALUE;
        long from = first ? nowNanos : Math.max(paidUntilNanos, nowNanos - CATCH_UP_NANOS);
        paidUntilNanos = from + costNanos;
        return Math.max(0, paidUntilNanos - nowNanos);
    }
}
