package io.ottla.broker.node.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The cases in which a partition may get a leader that lacks committed records, although another disk has them. */
final class AcceptedLosses {
    private final SimulatedCluster cluster;

    /** The nodes whose logs an election may leave out. */
    private final Set<SimulatedHost> unheard = new HashSet<>();

    /** True once a fault has taken committed records from some replica. */
    private boolean isShortened;

    private int askedEpoch;

    AcceptedLosses(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Notes that the operator has asked for an election in this epoch, which need not wait for these nodes. */
    void mayLeaveOut(List<SimulatedHost> hosts, int epoch) {
        unheard.addAll(hosts);
        askedEpoch = epoch;
    }

    /** Notes that a leader has begun to act. */
    void led(int epoch) {
        if (epoch > askedEpoch) {
            unheard.clear();
        }
    }

    void shortened() {
        isShortened = true;
    }

    /** @param hasMore tells if a node has committed records that the new leader lacks */
    boolean allows(Predicate<SimulatedHost> hasMore) {
        if (!cluster.plan().comparesLogs()) {
            return isShortened || !unheard.isEmpty();
        }
        return cluster.hosts().stream().filter(hasMore).allMatch(unheard::contains);
    }
}
