package io.ottla.controller.raft;

import java.util.List;

/**
 * The reason why a controller that may have {@link Forgotten} records gives no vote yet. Immutable.
 *
 * @param absent the voters that it waits for. Empty if it has heard all, and none has the lost records
 * @param seemsNew true if nothing shows that the cluster has had a leader
 */
public record Abstention(List<Integer> absent, boolean seemsNew) {
    /** The default of {@link RaftTimeouts#foundingMs}. */
    public static final long FOUNDING_PATIENCE_MS = 60_000;
}
