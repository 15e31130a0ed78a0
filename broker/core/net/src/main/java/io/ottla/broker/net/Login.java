package io.ottla.broker.net;

/**
 * Decides which requests of one connection are handled, on a listener whose clients must log in. Owned by the
 * connection's I/O loop.
 */
public interface Login {
    /** The limit on the size of frames until the client has logged in. */
    int frameBytesMax();

    /**
     * Returns true if the request is to be handled. Otherwise this login answers it or closes the connection, now or
     * later.
     *
     * <p>When the client has logged in, this login begins the client's session with {@link Exchange#begin}.
     *
     * @param handler only for {@link RequestHandler#refusal}
     */
    boolean admits(Exchange exchange, RequestHandler handler);

    /** Called when the connection has ended before the client was logged in. */
    default void abandoned(ConnectionInfo client) {}
}
