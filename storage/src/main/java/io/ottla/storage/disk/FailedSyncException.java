package io.ottla.storage.disk;

import java.io.IOException;

/** An fsync has failed, so the kernel may have dropped bytes. This is no shortage, even if the cause is a full disk. */
public final class FailedSyncException extends IOException {
    private static final long serialVersionUID = 1L;

    FailedSyncException(IOException cause) {
        super("fsync has failed: " + cause.getMessage(), cause);
    }
}
