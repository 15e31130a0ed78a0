package io.ottla.tools.command;

/** A command cannot go on. The message is for the user, and has no secret. */
public class FailedException extends RuntimeException {
    public FailedException(String message) {
        super(message, null, false, false);
    }
}
