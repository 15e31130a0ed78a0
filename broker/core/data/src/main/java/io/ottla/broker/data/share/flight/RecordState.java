package io.ottla.broker.data.share.flight;

/**
 * The state of a record in a share group.
 *
 * <pre>
 *   BLOCKED     ─► AVAILABLE      the earlier records with its key are finished, if the group keeps their order
 *   AVAILABLE   ─► ACQUIRED       a member fetches it
 *   ACQUIRED    ─► ACKNOWLEDGED   the member accepts it
 *   ACQUIRED    ─► BACKING_OFF    the attempt fails: by a release, or at the end of the lock or the session
 *   BACKING_OFF ─► AVAILABLE      after the group's back-off; at once if it has none
 *   ACQUIRED    ─► ARCHIVING      the member rejects it, or the last attempt fails
 *   ARCHIVING   ─► ARCHIVED       after its dead letter; at once if the group has no topic for them
 * </pre>
 *
 * <p>A record that is aborted, or gone from the log, is archived without a letter.
 */
public enum RecordState {
    AVAILABLE(0),
    BLOCKED(0),
    BACKING_OFF(0),
    ACQUIRED(1),
    ACKNOWLEDGED(2),
    ARCHIVING(3),
    ARCHIVED(4);

    private final byte storedId;

    RecordState(int storedId) {
        this.storedId = (byte) storedId;
    }

    /** Reads a stored state. Locks end with their leader, and an unknown state must not lose the record. */
    static RecordState ofStored(byte id) {
        return switch (id) {
            case 2 -> ACKNOWLEDGED;
            case 3 -> ARCHIVING;
            case 4 -> ARCHIVED;
            default -> AVAILABLE;
        };
    }

    byte storedId() {
        return storedId;
    }

    boolean isFinished() {
        return this == ACKNOWLEDGED || this == ARCHIVED;
    }
}
