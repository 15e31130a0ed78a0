package io.ottla.broker.net;

import io.ottla.wire.api.ErrorCode;
import java.util.Optional;

/** Handles the requests that the network layer reads. Called on the connection's I/O loop; must not block. */
@FunctionalInterface
public interface RequestHandler {
    /** Handles one request. It must be answered, now or later. */
    void handle(Exchange exchange);

    /**
     * Returns the pipeline of a request, before it is handled. By default, all requests overlap.
     *
     * @param head the first four bytes of the request; -1 if it is shorter
     */
    default Pipeline pipelineOf(int head) {
        return Pipeline.NODES;
    }

    /**
     * Returns the response that refuses a request with {@code error}. The request is neither handled nor answered.
     * Empty if there is no such response, or if it would take much work.
     */
    default Optional<ResponseBody> refusal(Exchange exchange, ErrorCode error) {
        return Optional.empty();
    }

    /** Called before the first request of a burst: one or more requests that arrived together. */
    default void beginBurst() {}

    /** Called after the last request of a burst. The handler can now do some work for all the requests at once. */
    default void endBurst() {}
}
