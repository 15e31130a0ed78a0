package io.ottla.registry.format;

/** A schema is past one of the {@link Limits}. The message is a sentence that names the limit. */
public final class TooLargeException extends RuntimeException {
    public TooLargeException(String message) {
        super(message, null, false, false);
    }
}
