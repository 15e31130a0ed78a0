package io.ottla.storage.object;

import java.io.IOException;

/** The store works, but has moved an object to an archive, from which it cannot be read. */
public final class ArchivedObjectException extends IOException {
    private static final long serialVersionUID = 1L;

    public ArchivedObjectException(String key) {
        super("the object " + key
                + " is archived; have the store bring it back, and remove the rule that archives objects");
    }
}
