package io.ottla.broker.peer;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** An event loop, and the connections to other nodes that it serves. Any thread may use it. */
public interface PeerLoop extends Executor {
    /** Runs a task on the loop after a delay. */
    void after(long delayMs, Runnable task);

    /** The time by a clock that never jumps, counted from any moment. */
    long steadyMs();

    /** Returns a new set of connections, one to each node that is called. Each call ends, whatever befalls them. */
    default PeerCalls connections(PeerSettings settings, RandomGenerator random) {
        return new CallsWithDeadline(open(settings, random), this);
    }

    /** The bare connections for {@link #connections}. */
    PeerCalls open(PeerSettings settings, RandomGenerator random);

    /** Begins to watch a node's port. Called on the loop, and so is {@code onChange}, with each new state. */
    WatchedPort watch(PeerAddress node, Consumer<WatchedPort.State> onChange);
}
