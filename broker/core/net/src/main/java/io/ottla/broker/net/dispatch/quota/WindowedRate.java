package io.ottla.broker.net.dispatch.quota;

/**
 * Measures how much of a quota was used per second lately, in the same way as Kafka. The used amounts are added up in
 * samples. After the end of a sample, the next use begins a new sample. For one thread at a time.
 *
 * <pre>
 *   samples    ├──full──┼──full──┼─ … ─┼──full──┼─current─┤ now
 *   measured   ├────────────── from the oldest one ───────┤   at least quota.window.num - 1 samples long
 * </pre>
 *
 * <p>The measured time has a minimum, so that one large use after a pause does not look like a very high rate.
 *
 * <p>A sample counts as a whole until its last use is older than the window. So a sample that began before the window
 * can still count. The measured time can then include one more sample than {@code quota.window.num}.
 */
public final class WindowedRate {
    private static final double MS_PER_SECOND = 1000;
    private static final int ARRAYS = 3;
    private static final int EMPTY_BYTES = 80;

    private final QuotaWindow window;
    private final double[] amounts;
    private final long[] begunMs;
    private final long[] notedMs;
    private int current;
    private int size;

    public WindowedRate(QuotaWindow window) {
        this.window = window;
        this.amounts = new double[window.samples() + 1];
        this.begunMs = new long[window.samples() + 1];
        this.notedMs = new long[window.samples() + 1];
    }

    /** The heap that a rate with this window takes. */
    public static long heapBytes(QuotaWindow window) {
        return EMPTY_BYTES + ARRAYS * Long.BYTES * (window.samples() + 1L);
    }

    /** Records a use. A negative amount takes back an earlier one. */
    void note(double amount, long nowMs) {
        if (size == 0) {
            begin(0, nowMs);
            size = 1;
        } else if (nowMs - begunMs[current] >= window.sampleMs()) {
            current = (current + 1) % amounts.length;
            size = Math.max(size, current + 1);
            begin(current, nowMs);
        }
        amounts[current] += amount;
        notedMs[current] = nowMs;
    }

    /** Records a use and returns 0, unless it exceeds the limit. Then returns the {@link #excessMs} that it would cause. */
    public long noteIfWithin(double amount, double limit, long nowMs) {
        note(amount, nowMs);
        long excessMs = excessMs(limit, nowMs);
        if (excessMs > 0) {
            note(-amount, nowMs);
        }
        return excessMs;
    }

    /** True if no recorded use counts any more. */
    public boolean isIdle(long nowMs) {
        return size == 0 || nowMs - notedMs[current] >= window.totalMs();
    }

    double perSecond(long nowMs) {
        forgetOld(nowMs);
        double total = 0;
        for (int i = 0; i < size; i++) {
            total += amounts[i];
        }
        return total / (measuredMs(nowMs) / MS_PER_SECOND);
    }

    /**
     * The pause in milliseconds that brings the rate down to {@code limit}. 0 if the rate is not higher.
     *
     * @param limit the amount per second
     */
    long excessMs(double limit, long nowMs) {
        double rate = perSecond(nowMs);
        return rate > limit ? Math.round((rate - limit) / limit * measuredMs(nowMs)) : 0;
    }

    private double measuredMs(long nowMs) {
        long oldestMs = nowMs;
        for (int i = 0; i < size; i++) {
            oldestMs = Math.min(oldestMs, begunMs[i]);
        }
        long elapsedMs = nowMs - oldestMs;
        long missing = window.samples() - 1 - elapsedMs / window.sampleMs();
        return Math.max(1, elapsedMs + Math.max(0, missing) * window.sampleMs());
    }

    private void forgetOld(long nowMs) {
        for (int i = 0; i < size; i++) {
            if (nowMs - notedMs[i] >= window.totalMs()) {
                begin(i, nowMs);
            }
        }
    }

    private void begin(int sample, long nowMs) {
        amounts[sample] = 0;
        begunMs[sample] = nowMs;
        notedMs[sample] = nowMs;
    }
}
