package io.ottla.tools.decode;

/** An option or a setting is wrong. The message is for the user, and has no secret. */
final class WrongUseException extends RuntimeException {
    WrongUseException(String message) {
        super(message, null, false, false);
    }
}
