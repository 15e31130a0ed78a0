package io.ottla.broker.coordinator.group.consumer.state;

/**
 * Tells how far a member has moved from its old partitions to its target, the partitions that it should have.
 *
 * <pre>
 *   STABLE ──new target──► UNREVOKED_PARTITIONS ──► UNRELEASED_PARTITIONS ──► STABLE
 * </pre>
 *
 * <p>A member skips the states in which it has nothing to do. A newer target can lead back to an earlier state.
 */
public enum MemberState {
    /** The member holds exactly the partitions of its target. */
    STABLE(0),
    /** The member was told to give up partitions, and still holds some of them. */
    UNREVOKED_PARTITIONS(1),
    /** The member has given up its partitions, and waits for some that others still hold. */
    UNRELEASED_PARTITIONS(2),
    /** A state written by a newer broker. */
    UNKNOWN(127);

    private final byte id;

    MemberState(int id) {
        this.id = (byte) id;
    }

    public byte id() {
        return id;
    }

    public static MemberState of(byte id) {
        for (MemberState state : values()) {
            if (state.id == id) {
                return state;
            }
        }
        return UNKNOWN;
    }
}
