package io.ottla.broker.data.partition;

/**
 * Judges one data folder by the times of one {@link DiskUse}. Here, "write" stands for any of them. Pure.
 *
 * <pre>
 *   quick    ──three slow writes in a row, or one very slow write──► slow
 *   slow     ──many quick writes in a row──────────────────────────► quick
 *   slow     ──only very slow writes for a while───────────────────► crawling
 *   crawling ──any other write─────────────────────────────────────► slow
 * </pre>
 *
 * <p>A crawling folder is <em>outpaced</em> once followers have copied its writes in a fraction of their time. A busy or
 * paused machine delays some writes. It does not delay one after the other by a second, and spare the followers. A
 * folder without leaders gets no such comparison, so only a much longer time speaks against it.
 */
final class DiskPace {

    /** A large write takes long on a healthy disk too. It gets a millisecond for so many bytes, up to the next limit. */
    private static final long BYTES_PER_MS = 16 << 10;

    private static final long SLOW_AT_ANY_SIZE_FACTOR = 10;
    private static final int SLOW_IN_A_ROW = 3;
    private static final int QUICK_IN_A_ROW = 20;
    private static final int CRAWLING_ROUNDS = 3;
    private static final long CRAWLING_MS = 6_000;
    private static final long LONG_CRAWLING_MS = 20_000;
    private static final int OUTPACED_IN_A_ROW = 2;
    private static final long LASTING_MS = 5_000;
    private static final long LASTING_MEMORY_MS = 60_000;
    private static final int QUICK_TO_END_LASTING = 3;
    private static final long MEMORY_MS = 300_000;

    /** This is longer than a replica stays aside, and so without writes. */
    private static final long MEMORY_OF_CRAWLING_MS = 900_000;

    private final DiskUse use;
    private boolean isSlow;

    /** The writes in a row that speak against {@link #isSlow}. */
    private int contrary;

    private long lastSlowMs;

    /** The end of the first slow write since the last few quick ones. */
    private long slowSinceMs = Long.MAX_VALUE;

    /** The very slow writes in a row. Those that overlap count once, since one pause delays them all. */
    private int rounds;

    private long firstRoundBeganMs;
    private long lastRoundEndedMs;
    private int outpaced;
    private boolean isMatched;

    DiskPace(DiskUse use) {
        this.use = use;
    }

    void took(long bytes, long beganMs, long endedMs) {
        long tookMs = endedMs - beganMs;
        boolean wasSlow = tookMs >= Math.min(use.slowMs + bytes / BYTES_PER_MS, use.slowMs * SLOW_AT_ANY_SIZE_FACTOR);
        lastSlowMs = wasSlow ? endedMs : lastSlowMs;
        contrary = wasSlow == isSlow ? 0 : contrary + 1;
        if (wasSlow) {
            slowSinceMs = Math.min(slowSinceMs, endedMs);
        } else if (!isSlow || contrary >= QUICK_TO_END_LASTING) {
            slowSinceMs = Long.MAX_VALUE;
        }
        if (contrary >= (isSlow ? QUICK_IN_A_ROW : SLOW_IN_A_ROW) || (!isSlow && tookMs >= use.verySlowMs)) {
            isSlow = !isSlow;
            contrary = 0;
        }
        if (tookMs < use.verySlowMs) {
            rounds = 0;
            outpaced = 0;
            isMatched = false;
        } else if (rounds == 0 || beganMs >= lastRoundEndedMs) {
            firstRoundBeganMs = rounds == 0 ? beganMs : firstRoundBeganMs;
            lastRoundEndedMs = endedMs;
            rounds++;
        }
    }

    /** Notes whether all followers have copied a very slow write in a fraction of its time. */
    void compared(boolean wereFollowersFaster) {
        if (rounds > 0 && !isOutpaced()) {
            outpaced = wereFollowersFaster ? outpaced + 1 : 0;
            isMatched = !wereFollowersFaster;
        }
    }

    boolean isSlow() {
        return isSlow;
    }

    /** True if an operator should know. A pause, or a hang that has ended, makes a folder slow for its shard alone. */
    boolean isSlowForLong(long nowMs) {
        return isSlow
                && slowSinceMs <= lastSlowMs - LASTING_MS
                && (isCrawling() || nowMs - lastSlowMs <= LASTING_MEMORY_MS);
    }

    boolean isVerySlow() {
        return rounds > 0;
    }

    boolean isCrawling() {
        return rounds >= CRAWLING_ROUNDS && lastRoundEndedMs - firstRoundBeganMs >= CRAWLING_MS;
    }

    boolean hasLongCrawled() {
        return isCrawling() && lastRoundEndedMs - firstRoundBeganMs >= LONG_CRAWLING_MS;
    }

    /** True if a follower was very slow too, as on storage that the brokers share. */
    boolean isMatched() {
        return isMatched;
    }

    boolean isOutpaced() {
        return isCrawling() && outpaced >= OUTPACED_IN_A_ROW;
    }

    /** True if nothing speaks against the folder. */
    boolean isClear() {
        return !isSlow && contrary == 0;
    }

    /** True if the last slow write is too old to tell anything. */
    boolean isOutdated(long nowMs) {
        if (use == DiskUse.READ) {
            // A replica that has given up the lead gets no reads that could speak for it.
            return nowMs - lastSlowMs > LASTING_MEMORY_MS;
        }
        return nowMs - lastSlowMs > (isCrawling() ? MEMORY_OF_CRAWLING_MS : MEMORY_MS);
    }
}
