package io.ottla.broker.peer;

/**
 * The outcome of a {@link PeerCall}. Each call has exactly one.
 *
 * @param <R> the response
 */
public sealed interface Outcome<R> {

    /** @param version the version of the API in which the request and the response were sent */
    record Answered<R>(R response, int version, Runnable freeing) implements Outcome<R> {
        static final Runnable NOTHING_TO_FREE = () -> {};

        public Answered(R response, int version) {
            this(response, version, NOTHING_TO_FREE);
        }

        /** Lets other responses reuse the memory of this one. Called at most once, when nothing reads the response. */
        public void free() {
            freeing.run();
        }
    }

    /** The request was not sent, so the node has not processed it. */
    record Refused<R>(Refusal refusal) implements Outcome<R> {}

    /** There was no answer in time. The node may have processed the request or may still do so. */
    record TimedOut<R>() implements Outcome<R> {}

    /** The connection broke after the request was sent, so the node may have processed it. */
    record Disconnected<R>(String why) implements Outcome<R> {}

    /** This node has closed its connections. The other node may have processed the request. */
    record Closed<R>() implements Outcome<R> {}
}
