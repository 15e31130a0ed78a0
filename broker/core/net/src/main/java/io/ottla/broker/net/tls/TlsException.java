package io.ottla.broker.net.tls;

import java.io.IOException;

/** TLS cannot be set up. The message is one line for the user: the listener, the file or setting, and the cause. */
public final class TlsException extends IOException {
    private static final long serialVersionUID = 1L;

    TlsException(String message) {
        super(message);
    }
}
