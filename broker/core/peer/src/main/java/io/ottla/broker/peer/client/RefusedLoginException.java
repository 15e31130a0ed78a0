package io.ottla.broker.peer.client;

import java.io.IOException;

/** A broker refuses the login of the console's user. The message has no secrets. */
public final class RefusedLoginException extends IOException {
    private static final long serialVersionUID = 1L;

    public RefusedLoginException(String message) {
        super(message);
    }
}
