package io.ottla.broker.peer.client;

import java.io.IOException;

/** A node has answered, but lacks an API. It is an old broker, or a controller. */
public final class MissingApiException extends IOException {
    private static final long serialVersionUID = 1L;

    public MissingApiException(String message) {
        super(message);
    }
}
