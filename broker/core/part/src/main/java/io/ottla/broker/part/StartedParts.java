package io.ottla.broker.part;

import io.ottla.broker.part.machine.Threads;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a node that have been started. They are stopped in reverse order. If one fails to stop, the others are
 * stopped nevertheless. The thread that starts the node adds the parts. {@link #stopAll} is called only once, on any
 * thread.
 */
public final class StartedParts {
    private static final Logger LOG = LoggerFactory.getLogger(StartedParts.class);
    private static final long STOP_PATIENCE_MS = 30_000;

    private final Deque<Part> parts = new ArrayDeque<>();
    private final Threads threads;
    private volatile boolean areStopping;
    private volatile boolean isGraceful;

    /** Stops a part. May block. */
    @FunctionalInterface
    public interface Stop {
        void stop() throws Exception;
    }

    private record Part(String name, Stop stop) {}

    public StartedParts(Threads threads) {
        this.threads = threads;
    }

    /** Adds a part that has just been started. */
    public void add(String name, Stop stop) {
        parts.push(new Part(name, stop));
    }

    /** Adds a part that stops in the background. The next part waits for it, for a limited time. */
    public void addAwaited(String name, Supplier<CompletableFuture<Void>> stop) {
        add(name, () -> threads.await(stop.get(), STOP_PATIENCE_MS));
    }

    /** Adds a pause for the sake of clients, which only {@link #stopAllGracefully} makes. */
    public void addGracePeriod(String name, Stop pause) {
        add(name, () -> {
            if (isGraceful) {
                pause.stop();
            }
        });
    }

    /** Any thread may ask. */
    public boolean areStopping() {
        return areStopping;
    }

    /** Stops all parts, the last one first, and waits for them, even if the caller is interrupted. */
    public void stopAll() {
        areStopping = true;
        threads.runUndisturbed("stop", this::stopEach);
    }

    /** Like {@link #stopAll}, with the {@linkplain #addGracePeriod grace periods}. */
    public void stopAllGracefully() {
        isGraceful = true;
        stopAll();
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
