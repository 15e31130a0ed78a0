package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.Fitness;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.log.OffsetRange;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The facts by which the {@link TroubleMachine} decides.
 *
 * @param self the replica's broker
 * @param partition the newest metadata that this broker has
 * @param minInSync {@code min.insync.replicas}
 * @param canStepAside false if the cluster's metadata has no log directories
 */
record Situation(
        int self,
        PartitionRegistration partition,
        int minInSync,
        Log log,
        Disk disk,
        boolean canStepAside,
        Comparison comparison) {
    /**
     * @param followers what the followers of this leader have told lately, by broker
     * @param isOutpaced true if other brokers have proved much faster in the course of their work
     */
    record Comparison(Fitness own, Map<Integer, Fitness> followers, boolean isOutpaced) {}

    /**
     * @param due the offsets to repair next
     * @param isCommitted true if the records that the next segment takes from other replicas are committed
     * @param hidesProducers true if the producers' state may lack damaged batches
     */
    record Log(Flaw flaw, Optional<OffsetRange> due, boolean isCommitted, long endOffset, boolean hidesProducers) {}

    enum Flaw {
        NONE,
        /** Records are damaged, or a gap is in doubt. */
        DAMAGE,
        /** Many segments are being written again, as in a stale log. */
        REBUILD,
        /** A damaged tail is truncated, and the follower has yet to copy it again. */
        TRUNCATED
    }

    enum Disk {
        FINE,
        FULL,
        /** Takes seconds for each write. */
        SLOW
    }

    boolean leads() {
        return partition.leader() == self;
    }

    boolean isInSync() {
        return partition.isr().contains(self);
    }

    boolean isLost() {
        return partition.directoryOf(self).equals(DirectoryIds.LOST);
    }

    /** True if the controller has taken the replica out, so that no clean election can choose it. */
    boolean isOut() {
        return isLost() && !isInSync() && !partition.elr().contains(self);
    }

    /** The replica's place among the replicas, from 0. */
    int rank() {
        return partition.replicas().indexOf(self);
    }

    /** True if the partition takes writes without this replica. */
    boolean canBeSpared() {
        return othersInSync() >= Math.min(minInSync, partition.replicas().size());
    }

    /** The in-sync followers that pass a test, and of those the ones with the best records. */
    ReplicaList fittest(BiPredicate<Integer, Fitness> test) {
        Map<Integer, Fitness> told = comparison.followers();
        ReplicaList fit = partition.isr().filter(id -> told.containsKey(id) && test.test(id, told.get(id)));
        return fit.toList().stream()
                .map(told::get)
                .min(Fitness.BY_RECORDS)
                .map(best -> fit.filter(id -> Fitness.BY_RECORDS.compare(told.get(id), best) == 0))
                .orElse(ReplicaList.EMPTY);
    }

    int othersInSync() {
        return partition.hasLeader() ? partition.isr().without(self).size() : 0;
    }
}
