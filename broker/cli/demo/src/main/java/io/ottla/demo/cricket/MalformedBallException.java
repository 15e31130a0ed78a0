package io.ottla.demo.cricket;

/** Thrown for an event that is not a ball. Every reader of a topic must be prepared for invalid events. */
public final class MalformedBallException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public MalformedBallException(String message) {
        super(message);
    }

    public MalformedBallException(String message, Throwable cause) {
        super(message, cause);
    }
}
