package io.ottla.registry.format;

/** A text is no schema of its format. The message names the place and the cause. */
public final class InvalidSchemaException extends Exception {
    public InvalidSchemaException(String message) {
        super(message, null, false, false);
    }
}
