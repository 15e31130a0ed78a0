package io.ottla.broker.node;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a node that have been started. They are stopped in reverse order. If one fails to stop, the others are
 * stopped nevertheless. The thread that starts the node adds the parts. {@link #stopAll} is called only once, on any
 * thread.
 */
final class StartedParts {
    private static final Logger LOG = LoggerFactory.getLogger(StartedParts.class);
    private static final long STOP_PATIENCE_S = 30;

    private final Deque<Part> parts = new ArrayDeque<>();

    /** Stops a part. May block. */
    @FunctionalInterface
    interface Stop {
        void stop() throws Exception;
    }

    private record Part(String name, Stop stop) {}

    /** Adds a part that has just been started. */
    void add(String name, Stop stop) {
        parts.push(new Part(name, stop));
    }

    /** Adds a part that stops in the background. The next part waits for it, for a limited time. */
    void addAwaited(String name, Supplier<CompletableFuture<Void>> stop) {
        add(name, () -> stop.get().get(STOP_PATIENCE_S, TimeUnit.SECONDS));
    }

    /**
     * Stops all parts, the last one first, and waits for them. A separate thread stops the parts, so that an interrupt
     * of the caller does not disturb them.
     */
    void stopAll() {
        Thread stopping = new Thread(this::stopEach, "ottla-stop");
        stopping.start();
        boolean interrupted = false;
        while (stopping.isAlive()) {
            try {
                stopping.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void stopEach() {
        for (Part part = parts.poll(); part != null; part = parts.poll()) {
            try {
                part.stop.stop();
            } catch (Exception | Error e) {
                // The other parts still have to stop, and to release the data folders.
                LOG.error("{} did not stop cleanly", part.name, e);
            }
        }
    }
}
