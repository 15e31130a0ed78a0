package io.ottla.broker.text;

import java.nio.file.FileSystemException;

/** The input has bytes that {@link FileText} refuses. The reason names their line, and quotes nothing. */
public final class NotTextException extends FileSystemException {
    private static final long serialVersionUID = 1L;

    /** @param file null for a stream */
    NotTextException(String file, String reason) {
        super(file, null, reason);
    }
}
