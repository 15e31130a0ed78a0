package io.ottla.wire.batch;

/** Thrown when the library of a codec cannot be used. The records may be sound. */
public final class MissingLibraryException extends UnpackException {
    private static final long serialVersionUID = 1L;

    MissingLibraryException(String message) {
        super(message);
    }
}
