package io.ottla.broker.net;

/** Learns of a server's I/O loops and connections. Called on the loops, so it must not block. */
public interface NetworkProbe {
    NetworkProbe NONE = new NetworkProbe() {};

    /** Called once for each I/O loop. */
    default void loopRunsOn(Thread thread) {}

    default void connected(String listenerName) {}

    default void disconnected(String listenerName) {}
}
