package io.ottla.broker.text.option;

/** An option or a setting is wrong. The message is for the user, and has no secret. */
public final class WrongUseException extends RuntimeException {
    public WrongUseException(String message) {
        super(message, null, false, false);
    }
}
