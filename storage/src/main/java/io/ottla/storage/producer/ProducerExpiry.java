package io.ottla.storage.producer;

/**
 * Removes expired producers: at the periodic check, and while a log is replayed or copied. A log may have many more
 * producers than its broker ever knew at once. Owned by one {@link ProducerStateTable}.
 */
final class ProducerExpiry {
    /** One step removes producers from at most so many pages. */
    private static final int PAGES_OF_STEP = 256;

    /** A table is thinned out whenever it has grown by this many producers and an eighth. */
    private static final int GROWTH_MIN = 256;
    /** Less than one step can remove. */
    private static final int GROWTH_MAX = 4_096;
    /** While the node has room, a copy or a snapshot keeps so many producers that have expired only by the clock. */
    private static final int LATEST_MAX = 20_000;

    private final ProducerMap producers;
    private ExpiredProducers expired = ExpiredProducers.NONE;
    private int thinnedAt = GROWTH_MIN;
    /** The log's end when the table was last thinned out. */
    private long thinnedOffset;

    ProducerExpiry(ProducerMap producers) {
        this.producers = producers;
    }

    /** True for a producer without records here, if its coordinator is asked before a write and so fences it. */
    static boolean isDispensable(ProducerState state, ProducerSettings settings) {
        return state.hasOnlyMarkers() && settings.verifyTransactions();
    }

    /** Does one step of the periodic check. */
    void removeExpired(ProducerSettings settings, long nowMs) {

        producers.removeIf(
                page -> isDue(page.oldestTimestampMs, settings, nowMs),
                state -> expire(state, settings, nowMs),
                PAGES_OF_STEP);
        thinnedAt = Math.min(thinnedAt, nextThinning());
    }

    boolean hasExpired(ProducerSettings settings, long nowMs) {
        return producers.all().hasPage(page -> isDue(page.oldestTimestampMs, settings, nowMs));
    }

    /**
     * Removes expired and dispensable producers if the table has grown enough. The latest writers stay, since they may
     * still repeat a batch with an old timestamp.
     */
    void thinOut(ProducerSettings settings, long endOffset, long nowMs) {
        if (producers.size() >= thinnedAt) {
            producers.removeIf(
                    page -> (page.hasLoneMarker && settings.verifyTransactions())
                            || isDue(page.oldestTimestampMs, settings, nowMs),
                    state -> isDispensable(state, settings)
                            || (state.lastOffset() < thinnedOffset && expire(state, settings, nowMs)),
                    PAGES_OF_STEP);
            thinnedAt = nextThinning();
            thinnedOffset = endOffset;
        }
    }

    /**
     * Thins out after a copied batch that is old enough to have expired. The batch's own time counts as long as memory
     * allows: a wrong clock, or clients that write old timestamps, then cost the copy no producer that its leader knows.
     */
    void thinOutCopy(ProducerSettings settings, long endOffset, long batchMs, long nowMs, boolean isCrowded) {
        if (isDue(batchMs, settings, nowMs)) {
            thinOut(settings, endOffset, isCrowded || producers.size() > LATEST_MAX ? nowMs : batchMs);
        }
    }

    /** Thins out a large snapshot, whose expired producers would take the budget until the first periodic check. */
    void thinOutSnapshot(ProducerSettings settings, long endOffset, long nowMs) {
        if (producers.size() > LATEST_MAX) {
            producers.removeIf(
                    page -> isDue(page.oldestTimestampMs, settings, nowMs),
                    state -> state.lastOffset() < endOffset - LATEST_MAX && expire(state, settings, nowMs),
                    Integer.MAX_VALUE);
        }
    }

    private int nextThinning() {
        return producers.size() + Math.min(GROWTH_MIN + producers.size() / 8, GROWTH_MAX);
    }

    private boolean expire(ProducerState state, ProducerSettings settings, long nowMs) {
        boolean isDue = !state.inTransaction() && isDue(state.lastTimestampMs(), settings, nowMs);
        expired = isDue ? expired.with(state) : expired;
        return isDue;
    }

    private static boolean isDue(long timestampMs, ProducerSettings settings, long nowMs) {
        return timestampMs <= Math.max(nowMs, 0) - settings.producerIdExpirationMs();
    }

    ExpiredProducers expired() {
        return expired;
    }

    void restartAt(long offset, ExpiredProducers earlier) {
        expired = earlier;
        thinnedAt = GROWTH_MIN;
        thinnedOffset = offset;
    }
}
