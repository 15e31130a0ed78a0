package io.ottla.broker.peer;

/** Counts the traffic of connections to other nodes, greetings and logins included. Called on their event loop. */
public interface PeerProbe {
    /** A request of this size is handed to the socket. */
    void sent(int bytes);

    /** Bytes have arrived, which may be a part of a response. */
    void received(int bytes);

    /** A response is complete. */
    void answered();
}
