package io.ottla.storage.object;

import java.io.IOException;

/** The store works, but an object or a listing is too large for the heap. Another attempt would fail too. */
public final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    TooLargeException(String message) {
        super(message);
    }
}
