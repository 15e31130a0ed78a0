package io.ottla.broker.api.topic;

import io.ottla.wire.api.ErrorCode;
import java.util.List;

/** Checks the timeout of a client's request to the controller. */
final class Deadline {
    private Deadline() {}

    /**
     * Returns an error if the timeout is 0 or negative; otherwise {@link ErrorCode#NONE}.
     *
     * @param work what the controller would have to do; null for all partitions. Without work, a request needs no time
     */
    static ErrorCode refusal(int timeoutMs, List<?> work) {
        return timeoutMs > 0 || (work != null && work.isEmpty()) ? ErrorCode.NONE : ErrorCode.REQUEST_TIMED_OUT;
    }
}
