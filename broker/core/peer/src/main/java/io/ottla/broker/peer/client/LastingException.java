package io.ottla.broker.peer.client;

import java.io.IOException;

/** A failure that another attempt would not mend. Its message is for the user. */
public class LastingException extends IOException {
    private static final long serialVersionUID = 1L;

    public LastingException(String message) {
        super(message);
    }

    /** Returns the value of a reply. A passing error becomes a plain {@link IOException}. */
    public static <T> T check(String action, Reply<T> reply) throws IOException {
        if (reply.isOk()) {
            return reply.value();
        }
        String message = "cannot " + action + " (" + reply.reason() + ")";
        throw reply.error().isRetriable() ? new IOException(message) : new LastingException(message);
    }
}
