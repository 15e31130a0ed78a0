package io.ottla.broker.api.web;

import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The parts that an HTTP port needs from its node, which has them only at the end of its start. Kafka's port opens a
 * moment earlier, so a client that has waited for that port must wait here too. Any thread may use it.
 */
public final class Startup<T> {
    /** Covers an ordinary start. During a long recovery, a client should soon try another broker. */
    private static final long WAIT_MS = 8_000;

    private final CountDownLatch end = new CountDownLatch(1);
    private volatile Optional<T> parts = Optional.empty();

    public void finish(T given) {
        parts = Optional.of(given);
        end.countDown();
    }

    /** Empty while the node starts. */
    public Optional<T> now() {
        return parts;
    }

    /** Waits a few seconds for the end of the start. Empty if the node is still starting then. */
    public Optional<T> await() throws InterruptedIOException {
        try {
            return end.await(WAIT_MS, TimeUnit.MILLISECONDS) ? parts : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the port closes");
        }
    }
}
