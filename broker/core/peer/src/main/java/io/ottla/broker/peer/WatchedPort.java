package io.ottla.broker.peer;

/** The port of another node, whose closing tells that the node's process has ended. Used on its {@link PeerLoop}. */
public interface WatchedPort extends AutoCloseable {
    /** What is known of the port. */
    enum State {
        UNREACHED,
        OPEN,
        /** The port was open, and now refuses connections. */
        CLOSED
    }

    State state();

    /** Ends the watch. */
    @Override
    void close();
}
