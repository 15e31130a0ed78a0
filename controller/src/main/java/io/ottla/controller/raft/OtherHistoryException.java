package io.ottla.controller.raft;

/** The leader's log contradicts what this member knows for sure. That happens only after disks have lost records. */
public final class OtherHistoryException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    OtherHistoryException(String message) {
        super(message);
    }
}
