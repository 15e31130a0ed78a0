package io.ottla.broker.monitoring.telemetry;

import io.ottla.wire.api.ErrorCode;

/**
 * Keeps a client to one request in each interval. There are four exceptions:
 *
 * <ul>
 *   <li>the first request;
 *   <li>the first push after the client has got its terms, since clients choose its time at random;
 *   <li>the last push of a client that closes;
 *   <li>a request for the terms after an error that tells the client to get them again.
 * </ul>
 */
final class Pace {
    private enum Step {
        NONE,
        GOT_TERMS,
        PUSHED
    }

    private final int intervalMs;
    private Step last = Step.NONE;
    private long lastAtMs;
    private boolean needsTerms;
    private boolean hasTerminated;

    Pace(int intervalMs) {
        this.intervalMs = intervalMs;
    }

    /** Notes a request for the terms, and returns its error. */
    ErrorCode get(long receivedAtMs) {
        if (!needsTerms && !isDue(receivedAtMs)) {
            return ErrorCode.THROTTLING_QUOTA_EXCEEDED;
        }
        needsTerms = false;
        return admit(Step.GOT_TERMS, receivedAtMs);
    }

    /** Notes a push, and returns its error. */
    ErrorCode push(long receivedAtMs, boolean isTerminating) {
        if (hasTerminated) {
            return ErrorCode.INVALID_REQUEST;
        }
        hasTerminated = isTerminating;
        return isTerminating || last == Step.GOT_TERMS || isDue(receivedAtMs)
                ? admit(Step.PUSHED, receivedAtMs)
                : ErrorCode.THROTTLING_QUOTA_EXCEEDED;
    }

    /** Notes the answer to a push. */
    void answered(ErrorCode error) {
        needsTerms = error == ErrorCode.UNKNOWN_SUBSCRIPTION_ID || error == ErrorCode.UNSUPPORTED_COMPRESSION_TYPE;
    }

    /** A clock that is set back ends the interval, too. */
    private boolean isDue(long atMs) {
        return last == Step.NONE || atMs - lastAtMs >= intervalMs || atMs < lastAtMs;
    }

    private ErrorCode admit(Step step, long atMs) {
        last = step;
        lastAtMs = atMs;
        return ErrorCode.NONE;
    }
}
