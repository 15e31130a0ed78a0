package io.ottla.broker.data.follow.lane;

/**
 * The limits on the number of lanes to one leader.
 *
 * @param largeBytes the mean size of the answers from which a lane is divided
 */
public record LaneLimits(int min, int max, int largeBytes) {
    /** An answer of this size takes far longer to copy than a round trip on a local network. */
    private static final int LARGE_BYTES_MAX = 512 << 10;

    /**
     * @param fetchers {@code num.replica.fetchers}
     * @param fetchBytesMax the lower of the limits for an answer and for a partition in it
     */
    public static LaneLimits of(int fetchers, int shards, int fetchBytesMax) {
        return new LaneLimits(
                Math.clamp(fetchers, 1, shards), shards, Math.clamp(fetchBytesMax / 2, 8, LARGE_BYTES_MAX));
    }

    LaneLimits withFetchers(int fetchers) {
        return new LaneLimits(Math.clamp(fetchers, 1, max), max, largeBytes);
    }

    /** Replicas that catch up leave half of the cores to the others. */
    LaneLimits forCatchUp() {
        return new LaneLimits(1, Math.max(1, max / 2), largeBytes);
    }

    /** Two lanes with smaller answers can be joined without being divided again. */
    int smallBytes() {
        return largeBytes / 8;
    }
}
