package io.ottla.registry.topic;

/** A record of the topic has no meaning for a registry. Its reader skips it. */
public final class UnreadableRecordException extends Exception {
    UnreadableRecordException(String cause) {
        super(cause, null, false, false);
    }
}
