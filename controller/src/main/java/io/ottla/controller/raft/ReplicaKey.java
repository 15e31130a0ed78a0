package io.ottla.controller.raft;

import io.ottla.wire.io.Uuid;

/**
 * Identifies a copy of the metadata log: a node and its data folder. A node that lost its disk comes back with a new
 * folder, and therefore does not count as the old voter (KIP-853).
 *
 * @param directoryId {@link Uuid#ZERO} when it is not known, as with static voters
 */
public record ReplicaKey(int id, Uuid directoryId) {
    /** Names no node, as in the fetches of tools. The leader serves such a fetch, but does not count it. */
    static final ReplicaKey NOBODY = new ReplicaKey(-1, Uuid.ZERO);

    /** Tells if it names both the node and its folder. */
    public boolean isComplete() {
        return id >= 0 && !directoryId.isZero();
    }

    /** Tells if both may be the same copy. An unknown folder may be any folder. */
    boolean mayBe(ReplicaKey other) {
        return id == other.id
                && (directoryId.isZero() || other.directoryId.isZero() || directoryId.equals(other.directoryId));
    }
}
