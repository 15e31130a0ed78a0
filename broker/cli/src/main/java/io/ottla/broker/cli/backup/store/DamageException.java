package io.ottla.broker.cli.backup.store;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.storage.object.ArchivedObjectException;
import java.io.IOException;

/** The store works, but an object of the backup is missing, cut, changed or unreadable. The message names it. */
public final class DamageException extends LastingException {
    private static final long serialVersionUID = 1L;

    DamageException(String message) {
        super(message);
    }

    DamageException(IOException cause) {
        super(cause.getMessage());
        initCause(cause);
    }

    boolean isOfArchive() {
        return getCause() instanceof ArchivedObjectException;
    }
}
