package io.ottla.broker.security.oauth;

/**
 * The times between requests for tokens, from the keys {@code sasl.login.refresh.*} and {@code sasl.login.retry.*}.
 *
 * @param window the fraction of a token's life after which the next one is requested, such as 0.8
 * @param jitter the largest fraction that is added to {@code window} at random
 * @param leastMs the shortest time between two tokens
 * @param bufferMs the time before the token's end that is kept for further attempts
 * @param firstPauseMs the pause after a failure. Each further failure doubles it
 * @param longestPauseMs where the pause stops growing
 */
public record TokenTimes(
        double window, double jitter, long leastMs, long bufferMs, long firstPauseMs, long longestPauseMs) {
    /** The least result of {@link #afterTokenMs}, for all settings. */
    private static final long LEAST_MS = 1_000;

    /** The time between two reads of a file. */
    private static final long FILE_MS = 10_000;

    private static final int DOUBLINGS_MAX = 20;

    /** The times for a token in a file. The file is read often, so that a corrected token is used soon. */
    TokenTimes forFile() {
        return new TokenTimes(0, 0, FILE_MS, 0, firstPauseMs, longestPauseMs);
    }

    /**
     * The time until the next request.
     *
     * @param lifeMs how long the new token is valid from now on
     * @param random a number from 0 to 1
     */
    long afterTokenMs(long lifeMs, double random) {
        long wantedMs = (long) (lifeMs * (window + jitter * random));
        // As in Kafka, both leastMs and bufferMs are ignored if the token's life is shorter than their sum.
        boolean isLong = leastMs + bufferMs <= lifeMs;
        return Math.max(LEAST_MS, isLong ? Math.clamp(wantedMs, leastMs, lifeMs - bufferMs) : wantedMs);
    }

    /** @param failures the number of failures since the last token, at least 1 */
    long afterFailureMs(int failures) {
        int doublings = Math.min(failures - 1, DOUBLINGS_MAX);
        return (long) Math.min((double) firstPauseMs * (1 << doublings), (double) longestPauseMs);
    }
}
