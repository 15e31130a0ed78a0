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

    AcceptedLosses(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Notes that the next election need not wait for these nodes, for example because the operator has asked for it. */
    void mayLeaveOut(List<SimulatedHost> hosts) {
        unheard.addAll(hosts);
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
