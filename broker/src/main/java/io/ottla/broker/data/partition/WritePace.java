package io.ottla.broker.data.partition;

/**
 * Judges one data folder by the times that writes to it take. Pure.
 *
 * <pre>
 *   quick ──three slow writes in a row, or one very slow write──► slow ──many quick writes in a row──► quick
 * </pre>
 */
final class WritePace {
    static final long SLOW_MS = 10;
    private static final long VERY_SLOW_MS = 1_000;

    private static final int SLOW_IN_A_ROW = 3;
    private static final int QUICK_IN_A_ROW = 20;

    private boolean isSlow;

    /** The writes in a row that speak against {@link #isSlow}. */
    private int contrary;

    private long lastWriteMs;

    void wrote(long tookMs, long nowMs) {
        lastWriteMs = nowMs;
        contrary = (tookMs >= SLOW_MS) == isSlow ? 0 : contrary + 1;
        if (contrary >= (isSlow ? QUICK_IN_A_ROW : SLOW_IN_A_ROW) || (!isSlow && tookMs >= VERY_SLOW_MS)) {
            isSlow = !isSlow;
            contrary = 0;
        }
    }

    boolean isSlow() {
        return isSlow;
    }

    /** True if nothing speaks against the folder. */
    boolean isClear() {
        return !isSlow && contrary == 0;
    }

    long lastWriteMs() {
        return lastWriteMs;
    }
}
