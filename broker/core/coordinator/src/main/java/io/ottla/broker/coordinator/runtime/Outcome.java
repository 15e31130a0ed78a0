package io.ottla.broker.coordinator.runtime;

import io.ottla.wire.api.ErrorCode;

/** The answer to a command, given once the command's events are committed. */
public sealed interface Outcome<R> {
    record Reply<R>(R response) implements Outcome<R> {}

    /** An error for the whole request. The API's handler puts it into the response. */
    record Reject<R>(ErrorCode error) implements Outcome<R> {}

    /**
     * The request waits, as JoinGroup waits for the other members. A later command answers the request by a
     * {@link Wake} with this key. If an older request waits under this key, the older request is refused.
     */
    record Park<R>(String waiterKey) implements Outcome<R> {}

    /** No answer at all, for timers and other commands without a client. */
    record Nothing<R>() implements Outcome<R> {}
}
