package io.ottla.broker.cli.mirror;

import java.io.IOException;

/** A failure that another attempt would not mend. The message is for the user. */
final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    RefusedException(String message) {
        super(message);
    }
}
