package io.ottla.storage.object;

import java.io.IOException;

/** The store works, but has no object with this key. */
public final class MissingObjectException extends IOException {
    private static final long serialVersionUID = 1L;

    public MissingObjectException(String key) {
        super("the object " + key + " is missing");
    }
}
