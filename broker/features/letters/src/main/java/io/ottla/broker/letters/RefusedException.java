package io.ottla.broker.letters;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;

/** A broker's error that another attempt would not mend. */
public final class RefusedException extends LastingException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode error;

    RefusedException(ErrorCode error, String message) {
        super(message);
        this.error = error;
    }

    RefusedException(String action, Reply<?> reply) {
        this(reply.error(), "cannot " + action + " (" + reply.reason() + ")");
    }

    /** Returns the value of a reply. A passing error becomes a plain {@link IOException}. */
    static <T> T unless(String action, Reply<T> reply) throws IOException {
        if (!reply.isOk() && !reply.error().isRetriable()) {
            throw new RefusedException(action, reply);
        }
        return check(action, reply);
    }

    public ErrorCode error() {
        return error;
    }

    /** True if the user lacks a right. */
    public boolean isForbidden() {
        return error == ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED
                || Reply.of(error.code(), null).isForbidden();
    }
}
