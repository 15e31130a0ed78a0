package io.ottla.storage.job;

/**
 * The rate of one disk's background work, as it follows the latency of fresh requests. Pure.
 *
 * <pre>
 *   the slowest request took over twice its usual time ──► the limit falls quickly, down to the floor
 *   it did not ──────────────────────────────────────────► the limit rises slowly, and ends once it is far from use
 * </pre>
 *
 * <p>The usual time is learned while the work is at its floor or below. So a delay that the work does not cause soon
 * counts as usual, and the work speeds up again. All rates are in bytes a second.
 *
 * @param workRate the smoothed rate of the work
 * @param freeRate the same, from the times when the limit did not hold the work back
 * @param usualMs the smoothed time of the slowest request, beside little or no work
 * @param recentMs the same, beside any work
 */
record BackgroundRate(double limit, double workRate, double freeRate, double usualMs, double recentMs) {
    static final double UNLIMITED = Double.POSITIVE_INFINITY;
    static final BackgroundRate INITIAL = new BackgroundRate(UNLIMITED, 0, 0, 0, 0);

    private static final double FLOOR = 16 << 20;
    private static final double FLOOR_OF_FREE_RATE = 1 / 3.0;

    /** A node with three replicas stores three times what its producers send, and a backlog has to gain on that. */
    private static final double FLOOR_OF_PRODUCED_RATE = 4;

    private static final double FALL = 0.7;
    private static final double RISE = 1.05;

    /** A request passes several threads, and each may wait for a time slice. Slower work hardly shortens such a delay. */
    private static final double NOISE_MS = 12;

    /** The fresh requests of a short time. {@code slowestMs} is negative if there were none. */
    record Requests(long slowestMs, double producedRate) {}

    /** The background work of the same time. */
    record Work(double rate, boolean wasHeldBack) {}

    BackgroundRate after(Requests requests, Work work) {
        double rate = (workRate + work.rate()) / 2;
        double free = work.wasHeldBack() ? Math.max(freeRate, rate) : freeRate + (work.rate() - freeRate) / 4;
        long slowestMs = requests.slowestMs();
        if (slowestMs < 0) {
            return new BackgroundRate(limit, rate, free, usualMs, recentMs);
        }
        double floor = Math.max(FLOOR + FLOOR_OF_PRODUCED_RATE * requests.producedRate(), FLOOR_OF_FREE_RATE * free);
        double used = Math.max(rate, work.rate());
        double next = Math.max(floor, slowestMs > toleratedMs(usualMs) ? FALL * Math.min(limit, used) : RISE * limit);
        boolean isFarFromUse = !work.wasHeldBack() && next > 2 * Math.max(free, used);
        double recent = smoothed(recentMs, slowestMs);
        boolean isAtFloor = Math.min(limit, used) <= RISE * floor;
        double usual = isAtFloor ? smoothed(usualMs, slowestMs) : Math.min(usualMs, 1.5 * recent);
        return new BackgroundRate(isFarFromUse ? UNLIMITED : next, rate, free, usual, recent);
    }

    BackgroundRate withoutLimit() {
        return new BackgroundRate(UNLIMITED, workRate, freeRate, usualMs, recentMs);
    }

    private static double toleratedMs(double usualMs) {
        return 2 * usualMs + NOISE_MS;
    }

    /** Rises faster than it falls, and so stays near the upper samples. A single long pause counts little. */
    private static double smoothed(double beforeMs, long sampleMs) {
        double changeMs = Math.min((double) sampleMs, 2 * toleratedMs(beforeMs)) - beforeMs;
        return beforeMs + changeMs / (changeMs > 0 ? 4 : 16);
    }
}
