package io.ottla.broker.peer;

import java.util.function.Consumer;

/** Sends requests to other nodes. {@link Peers} uses real connections, and tests use a simulated network. */
public interface PeerCalls extends AutoCloseable {
    /**
     * Sends a request. Called from any thread.
     *
     * @param then gets the outcome, on any thread
     * @throws RuntimeException if the request lacks a field, so that it cannot be written
     */
    <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then);

    /**
     * Reports an answer that may have come from another node, such as "not the leader". If the host name has another
     * address by now, the connection is replaced, and no call fails for it. Called from any thread.
     *
     * <p>This is for nodes that do not check the ids in the {@link Greeting}: Kafka's controllers, its listeners with
     * logins, and its older releases. Nor does a greeting to a bootstrap server have ids.
     */
    void lookAgain(PeerAddress node);

    /** Ends all calls soon. A call that still waits for its answer gets an outcome, such as {@link Outcome.Closed}. */
    @Override
    void close();
}
