package io.ottla.broker.peer;

import io.ottla.storage.Backoff;
import java.util.random.RandomGenerator;

/**
 * The pause after a failure before the next attempt to connect to a node. It doubles with each failure, up to a limit.
 * Up to a fifth is added or taken off at random, so that the nodes of a cluster do not all connect at once. Owned by
 * {@link PeerConnection}.
 */
final class ReconnectPause {
    private static final double SPREAD = 0.2;

    private final Backoff backoff;
    private final RandomGenerator random;
    private int failures;

    ReconnectPause(PeerSettings.Times times, RandomGenerator random) {
        this.backoff = new Backoff(times.firstPauseMs(), times.longestPauseMs());
        this.random = random;
    }

    /** Notes a failure, and returns the pause after it. */
    long nextMs() {
        long fullMs = backoff.pauseMs(++failures);
        return Math.round(fullMs * (1 + SPREAD * (2 * random.nextDouble() - 1)));
    }

    /** Notes that the node works. */
    void reset() {
        failures = 0;
    }
}
