package io.ottla.broker.console;

import io.ottla.broker.text.json.JsonObject;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.LongSupplier;

/**
 * Keeps the console's answers for a short time, so that many viewers of a page cost the brokers little more than one
 * viewer. Viewers who ask at the same time wait for one answer. An answer that took long is kept for longer, which
 * limits the cost of an open page. Any thread may use this class.
 */
final class SharedAnswers {
    /**
     * An answer is kept for this many times as long as it took, but at least for {@link #keptMsMin} and at most for
     * {@link #KEPT_MS_MAX}. For example, an answer that took 10 ms is kept for 2 s.
     */
    private static final long REST_FACTOR = 200;

    /**
     * The time for which a quick answer is kept. An open page may ask again after a second. By then, the answer has
     * expired, and the page gets a new one.
     */
    static final long UNTIL_NEXT_REQUEST_MS = 800;

    static final long KEPT_MS_MAX = 5_000;

    /** Together with {@link #ANSWER_BYTES_MAX}, this limits the kept answers to 20 MB. */
    private static final int ANSWERS_MAX = 100;

    private static final int ANSWER_BYTES_MAX = 200_000;

    private final LongSupplier clockMs;
    private final long keptMsMin;

    /**
     * {@link #clear} replaces this map. An answer that is being rendered at that time goes into the old map, so it is
     * not shown again.
     */
    private volatile ConcurrentMap<String, Kept> latest = new ConcurrentHashMap<>();

    /** Makes the answer to a request. May block. */
    @FunctionalInterface
    interface Page {
        JsonObject render() throws Exception;
    }

    /** An answer that is kept, or being rendered. */
    private static final class Kept extends FutureTask<byte[]> {
        private static final long BEING_RENDERED = Long.MAX_VALUE;

        private volatile long untilMs = BEING_RENDERED;

        Kept(Page page) {
            super(() -> page.render().toBytes());
        }

        boolean isExpired(long nowMs) {
            long endMs = untilMs;
            // The end is further away than any answer is kept if the clock was set back.
            return endMs != BEING_RENDERED && (endMs <= nowMs || endMs - nowMs > KEPT_MS_MAX);
        }

        byte[] answer() throws Exception {
            try {
                return get();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof Exception cause ? cause : e;
            }
        }
    }

    /** @param keptMsMin the time for which a quick answer is kept, at most {@link #KEPT_MS_MAX} */
    SharedAnswers(LongSupplier clockMs, long keptMsMin) {
        this.clockMs = clockMs;
        this.keptMsMin = keptMsMin;
    }

    /** Creates a store whose answers never expire. */
    static SharedAnswers unexpiring() {
        return new SharedAnswers(() -> 0, KEPT_MS_MAX);
    }

    /** Returns the answer that is kept for this address, or else renders a new one. The caller must not change it. */
    byte[] get(String address, Page page) throws Exception {
        ConcurrentMap<String, Kept> kept = latest;
        long askedMs = clockMs.getAsLong();
        Kept known = kept.get(address);
        if (known != null && !known.isExpired(askedMs)) {
            return known.answer();
        }
        kept.values().removeIf(old -> old.isExpired(askedMs));
        if (kept.size() >= ANSWERS_MAX) {
            return page.render().toBytes();
        }
        Kept mine = new Kept(page);
        Kept other = kept.putIfAbsent(address, mine);
        if (other != null) {
            return other.answer();
        }
        boolean isKept = false;
        try {
            mine.run();
            byte[] answer = mine.answer();
            long nowMs = clockMs.getAsLong();
            mine.untilMs = nowMs + Math.clamp((nowMs - askedMs) * REST_FACTOR, keptMsMin, KEPT_MS_MAX);
            isKept = answer.length <= ANSWER_BYTES_MAX;
            return answer;
        } finally {
            if (!isKept) {
                kept.remove(address, mine);
            }
        }
    }

    /** Forgets all answers. Called after a change, which the user wants to see at once. */
    void clear() {
        latest = new ConcurrentHashMap<>();
    }
}
