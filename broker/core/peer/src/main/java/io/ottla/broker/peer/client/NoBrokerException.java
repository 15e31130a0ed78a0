package io.ottla.broker.peer.client;

import java.io.IOException;

/** The server at an address speaks HTTP, as the console, a proxy or a registry does. */
public final class NoBrokerException extends IOException {
    private static final long serialVersionUID = 1L;

    NoBrokerException() {
        super("it speaks HTTP, and not Kafka's protocol");
    }
}
