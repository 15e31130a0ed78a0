package io.ottla.broker.cli.backup.job;

/**
 * The sizes and times of a backup. Simulations have smaller ones.
 *
 * @param packBytes a pack is written once it has this size
 * @param indexExtents an index is written once it has this many extents
 * @param patienceMs the time without progress after which a step is given up
 * @param checkpointMs a long run stores its progress this often
 * @param upkeepMs the time between two repackings, and the age from which an unused object is deleted
 */
public record Limits(int packBytes, int indexExtents, long patienceMs, long checkpointMs, long upkeepMs) {
    /** A point may be so far ahead of the clock. */
    public static final long CLOCK_SKEW_MAX_MS = 60_000;

    /** The patience outlasts a transaction with the default timeout. */
    public static final Limits USUAL = new Limits(12 << 20, 50_000, 90_000, 10_000, 86_400_000);

    /** The records of one request or answer, and of one extent. A single batch may be larger. */
    public int requestBytes() {
        return packBytes / 6;
    }

    /** The time for which a broker may let a request wait. */
    public int requestTimeoutMs() {
        return (int) (patienceMs / 6);
    }

    /** The time after which an answer counts that an outdated broker could also give. */
    public long doubtMs() {
        return patienceMs / 30;
    }
}
