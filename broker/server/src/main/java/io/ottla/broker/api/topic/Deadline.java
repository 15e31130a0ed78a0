package io.ottla.broker.api.topic;

import io.ottla.wire.api.ErrorCode;

/** Checks the timeout of a client's request to the controller. */
final class Deadline {
    private Deadline() {}

    /** Returns an error if the timeout is 0 or negative; otherwise {@link ErrorCode#NONE}. */
    static ErrorCode refusal(int timeoutMs) {
        return timeoutMs > 0 ? ErrorCode.NONE : ErrorCode.REQUEST_TIMED_OUT;
    }
}
