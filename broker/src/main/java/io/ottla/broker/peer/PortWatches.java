package io.ottla.broker.peer;

import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Watches other nodes. Each {@link PortWatch} notices when the process of one node ends. All watches share one event
 * loop. Call {@link #open} on this loop only.
 */
public final class PortWatches {
    private final EventLoop loop;

    public PortWatches(EventLoop loop) {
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
        onLoop(() -> {
            Future<?> unused = loop.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        });
    }

    /** @param onChange called on the event loop, with each new state of the port */
    public PortWatch open(PeerAddress node, Consumer<PortWatch.State> onChange) {
        return new PortWatch(loop, node, InetAddress::getAllByName, onChange);
    }
}
