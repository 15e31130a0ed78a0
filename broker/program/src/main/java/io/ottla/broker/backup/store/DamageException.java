package io.ottla.broker.backup.store;

import io.ottla.broker.peer.client.LastingException;

/** The store works, but an object of the backup is missing, cut or changed. The message names it. */
public final class DamageException extends LastingException {
    private static final long serialVersionUID = 1L;

    DamageException(String message) {
        super(message);
    }
}
