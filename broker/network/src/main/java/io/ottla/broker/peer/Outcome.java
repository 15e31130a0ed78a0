package io.ottla.broker.peer;

/**
 * The outcome of a {@link PeerCall}. Each call has exactly one.
 *
 * @param <R> the response
 */
public sealed interface Outcome<R> {

    /** @param version the version of the API in which the request and the response were sent */
    record Answered<R>(R response, int version) implements Outcome<R> {}

    /** The request was not sent, so the node has not processed it. */
    record Refused<R>(Refusal refusal) implements Outcome<R> {}

    /** There was no answer in time. The node may have processed the request or may still do so. */
    record TimedOut<R>() implements Outcome<R> {}

    /** The connection broke after the request was sent, so the node may have processed it. */
    record Disconnected<R>(String why) implements Outcome<R> {}

    /** This node has closed its connections. The other node may have processed the request. */
    record Closed<R>() implements Outcome<R> {}
}
