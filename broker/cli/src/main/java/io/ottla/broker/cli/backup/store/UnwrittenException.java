package io.ottla.broker.cli.backup.store;

import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;

/** The store has not confirmed an object, in any attempt. It may be full. */
public final class UnwrittenException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String key;

    UnwrittenException(String key, IOException cause) {
        super(RefusalReason.of(cause), cause);
        this.key = key;
    }

    public String key() {
        return key;
    }
}
