package io.ottla.broker.provision;

import java.io.IOException;

/** The cluster refuses to tell a part of its state, and will do so again. The message is for the user. */
public final class UnreadableException extends IOException {
    private static final long serialVersionUID = 1L;

    UnreadableException(String message) {
        super(message);
    }
}
