package io.ottla.broker.net.dispatch;

import io.ottla.wire.api.ErrorCode;

/** A request is refused because a plug-in has failed to decide on it. The failure has been logged already. */
public final class UndecidedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode error;

    public UndecidedException(ErrorCode error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    ErrorCode error() {
        return error;
    }
}
