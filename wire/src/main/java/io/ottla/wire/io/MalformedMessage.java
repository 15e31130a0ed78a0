package io.ottla.wire.io;

/**
 * Thrown for invalid bytes from a peer or a file: they end too early, or hold an impossible length or value.
 *
 * <p>It has no stack trace, so that invalid input costs the broker little.
 */
public sealed class MalformedMessage extends RuntimeException permits TooManyElements {
    private static final long serialVersionUID = 1L;

    public MalformedMessage(String message) {
        this(message, null);
    }

    public MalformedMessage(String message, Throwable cause) {
        super(message, cause, false, false);
    }
}
