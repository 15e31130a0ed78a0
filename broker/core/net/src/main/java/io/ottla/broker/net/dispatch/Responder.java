package io.ottla.broker.net.dispatch;

import io.ottla.wire.io.ThrottledResponse;
import java.util.concurrent.CompletionStage;

/**
 * Answers one request. The request's handler must call a method that sends, closes or fails. It can do so later, and on
 * any thread. Only the first of these calls counts. A connection sends its answers in the order of the requests.
 *
 * <p>The request's buffers, such as the records of a Produce request, are valid until the answer, or until {@link
 * #awaitFollowers}.
 *
 * @param <R> the response message. It belongs to the responder once it has been passed to {@link #send} or {@link
 *     #sendThrottled}
 */
public interface Responder<R> {
    /**
     * Runs {@code work}, a slow part of this request. For a request from the network, the work runs outside the I/O
     * loop, so that other clients need not wait. The client's next request is handled after the work.
     */
    default void offload(Runnable work) {
        work.run();
    }

    /**
     * Like {@link #offload}, but {@code work} begins when {@code ready} has succeeded or failed. No thread waits
     * meanwhile. Only {@link ApiHandler#handle} and offloaded work may call this method.
     */
    default void offloadAfter(CompletionStage<?> ready, Runnable work) {
        CompletionStage<?> unused = ready.whenComplete((result, failure) -> offload(work));
    }

    /**
     * Tells that the request's records are written, and that its answer waits only for followers. Frees the request's
     * buffers, so nothing may read them after this call.
     */
    default void awaitFollowers() {}

    /**
     * Sets an action to run when another request of the connection waits for this answer. For example, a follower's
     * fetch then stops waiting for records. Only {@link ApiHandler#handle} may call this method.
     */
    default void whenNextArrives(Runnable action) {}

    /**
     * Sets an action that makes a long poll answer early. It runs if the client has left, or if the request has a part of
     * the heap that other requests need. Only {@link ApiHandler#handle} may call this method.
     */
    default void whenHeapIsNeeded(Runnable action) {}

    /**
     * Tells that the response asks the client to leave. The connection is closed soon, unless the client goes on using
     * it. Only {@link ApiHandler#handle} may call this method.
     */
    default void dismissClient() {}

    /** Sends a response. If the request was refused, the response has an error code. */
    void send(R response);

    /**
     * Sends a response, and then reads nothing from the connection for {@code throttleTimeMs} (KIP-219). The response
     * must contain the same time.
     */
    void sendThrottled(R response, int throttleTimeMs);

    /** Sends a response of the active controller, and throttles the client for the time that the response names. */
    default void relay(R response) {
        if (response instanceof ThrottledResponse throttled && throttled.throttleTimeMs() > 0) {
            sendThrottled(response, throttled.throttleTimeMs());
        } else {
            send(response);
        }
    }

    /**
     * Ends a request that has no response in the protocol (Produce with acks=0), and then reads nothing from the
     * connection for {@code throttleTimeMs}.
     */
    void sendNothingThrottled(int throttleTimeMs);

    /** Closes the connection after earlier requests have been answered. {@code why} goes into the log line. */
    void closeConnection(String why);

    /**
     * Reports an unexpected failure. It is logged, and the client gets UNKNOWN_SERVER_ERROR. If the API has no field
     * for an error, the connection is closed.
     */
    void fail(Throwable cause);
}
