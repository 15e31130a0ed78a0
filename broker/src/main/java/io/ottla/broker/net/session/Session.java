package io.ottla.broker.net.session;

/**
 * The identity of a connection's client. Immutable. A login begins a new session. Requests that were read before the
 * login keep the old session.
 */
public record Session(Principal principal) {
    /** The session of clients that have not said who they are. */
    public static final Session ANONYMOUS = new Session(Principal.ANONYMOUS);
}
