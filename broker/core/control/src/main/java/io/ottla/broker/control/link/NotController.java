package io.ottla.broker.control.link;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.ErrorSink;

/**
 * Recognises a response from a node that is not the active controller. In most APIs, its error is NOT_CONTROLLER. In
 * the APIs of the quorum, it is NOT_LEADER_OR_FOLLOWER. Used for one response.
 */
public final class NotController implements ErrorSink {
    private boolean isFound;

    private NotController() {}

    /** Tells if the response comes from a node that is not the active controller. */
    public static <R extends ApiMessage> boolean isSaidBy(R response, ApiHandler<?, R> handler) {
        NotController sought = new NotController();
        handler.countErrors(response, sought);
        return sought.isFound;
    }

    @Override
    public void error(short code) {
        isFound |= code == ErrorCode.NOT_CONTROLLER.code() || code == ErrorCode.NOT_LEADER_OR_FOLLOWER.code();
    }
}
