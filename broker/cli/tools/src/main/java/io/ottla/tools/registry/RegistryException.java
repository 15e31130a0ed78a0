package io.ottla.tools.registry;

import io.ottla.tools.command.FailedException;

/** The registry cannot be used, or refuses a request. The message is for the user, and has no secret. */
public final class RegistryException extends FailedException {
    public RegistryException(String message) {
        super(message);
    }
}
