package io.ottla.broker.peer;

import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Watches other nodes. Each {@link PortWatch} notices when the process of one node ends. All watches share one event
 * loop. Call {@link #open} on this loop only.
 */
public final class PortWatches {
    private final PeerLoop loop;

    public PortWatches(PeerLoop loop) {
        this.loop = loop;
    }

    /** Runs a task on the event loop, unless that has ended. Called from any thread. */
    public void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ended) {
            // The node stops.
        }
    }

    /** Like {@link #onLoop}, after a delay. */
    public void after(long delayMs, Runnable task) {
        onLoop(() -> loop.after(delayMs, task));
    }

    /** @param onChange called on the event loop, with each new state of the port */
    public WatchedPort open(PeerAddress node, Consumer<WatchedPort.State> onChange) {
        return loop.watch(node, onChange);
    }
}
