package io.ottla.broker.tier.read;

import java.io.IOException;
import java.util.Optional;

/** The bytes at a position of a remote segment are no good batch. */
final class BadBatchException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Optional<Cut> next;

    BadBatchException(String key, Cut at, String defect, Optional<Cut> next) {
        super("the batch for offset " + at.offset() + ", at position " + at.position() + " of " + key + ", is damaged: "
                + defect + ". If this lasts, put a good copy of the object back, or move the consumers past the batch");
        this.next = next;
    }

    /** Where the next batch seems to begin. */
    Optional<Cut> next() {
        return next;
    }
}
