package io.ottla.controller.decide;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import java.util.Optional;

/**
 * A partition's replicas, with those that a reassignment adds and removes. Both lists are empty when no reassignment is
 * in progress. Immutable.
 *
 * <pre>
 *                replicas   adding   removing
 *                1 2
 *   begin(3 2)   3 2 1      3        1           broker 3 copies the log
 *   finish       3 2                             broker 3 is in sync
 *   or cancel    2 1                             the former order is lost
 * </pre>
 *
 * A replica in both lists is a complete copy that a cancelled reassignment has yet to remove.
 *
 * @param replicas all replicas, also those in the other two lists; the preferred leader is first
 */
public record Reassignment(ReplicaList replicas, ReplicaList adding, ReplicaList removing) {

    public static Reassignment of(PartitionRegistration partition) {
        return new Reassignment(partition.replicas(), partition.addingReplicas(), partition.removingReplicas());
    }

    /** Returns the reassignment to the replicas {@code wanted}. It replaces a reassignment in progress. */
    public Reassignment begin(ReplicaList wanted) {
        ReplicaList newAdding = wanted.filter(id -> !replicas.contains(id) || adding.contains(id));
        ReplicaList newRemoving = replicas.filter(id -> !wanted.contains(id)).sorted();
        return new Reassignment(wanted.union(newRemoving), newAdding.sorted(), newRemoving);
    }

    public boolean isInProgress() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /** The replicas without those that the reassignment adds. */
    public Reassignment cancelled() {
        return settled(replicas.filter(id -> !adding.contains(id)));
    }

    /** Like {@link #cancelled}, but the added replicas among {@code complete} stay until the end. */
    public Reassignment cancelledKeeping(ReplicaList complete) {
        ReplicaList kept = adding.filter(complete::contains);
        return new Reassignment(cancelled().replicas().union(kept), kept, kept);
    }

    /** The added replicas that remain at the end. */
    public ReplicaList arriving() {
        return adding.filter(id -> !removing.contains(id));
    }

    /** The replicas without those that the reassignment removes. */
    public Reassignment finished() {
        return settled(replicas.filter(id -> !removing.contains(id)));
    }

    /**
     * Returns the in-sync replicas after the reassignment; empty while the reassignment cannot end.
     *
     * <p>A reassignment ends when all added replicas are in sync. If it removes more replicas than it adds, all
     * remaining replicas must be in sync. Without the second rule, only one copy of the latest records might be left.
     */
    public Optional<ReplicaList> isrWhenFinished(ReplicaList isr) {
        ReplicaList left = isr.filter(id -> !removing.contains(id));
        boolean shrinks = adding.size() < removing.size();
        boolean isReady = isInProgress()
                && !left.isEmpty()
                && left.containsAll(arriving())
                && (!shrinks || left.containsAll(finished().replicas()));
        return isReady ? Optional.of(left) : Optional.empty();
    }

    /** True if replicas are to be removed, and all remaining ones but {@code replica} are in sync. */
    public boolean waitsOnlyFor(int replica, ReplicaList isr) {
        return !removing.isEmpty()
                && !removing.contains(replica)
                && isr.union(removing).containsAll(replicas.without(replica));
    }

    private static Reassignment settled(ReplicaList replicas) {
        return new Reassignment(replicas, ReplicaList.EMPTY, ReplicaList.EMPTY);
    }
}
