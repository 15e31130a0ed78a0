package io.ottla.registry.format;

/** A key or value does not fit its schema. The message is a clause that names the cause. */
public final class UndecodableException extends Exception {
    public UndecodableException(String message) {
        super(message, null, false, false);
    }
}
