package io.ottla.tools.decode;

/** The registry cannot be used, whatever the record. The message is for the user, and has no secret. */
final class RegistryException extends RuntimeException {
    RegistryException(String message) {
        super(message, null, false, false);
    }
}
