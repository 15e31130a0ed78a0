package io.ottla.broker.node.simulation;

import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that a partition has no more elections than replicas, until the next fault. An election is a change to another
 * leader. The start or end of a node counts as a fault, and so does an operator's command. A broker's registration
 * counts too, since only that tells the controller of its restart.
 */
final class ElectionBound {
    private final SimulatedCluster cluster;
    private final Map<PartitionId, Integer> elections = new HashMap<>();
    private final Map<Integer, Long> brokerEpochs = new HashMap<>();
    private boolean isEnforced;

    ElectionBound(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Begins the check. From now on, the test must {@linkplain #noteFault note} the faults that it causes. */
    void enforce() {
        isEnforced = true;
        noteFault();
    }

    void noteFault() {
        elections.clear();
    }

    void see(NodesImage nodes) {
        nodes.brokers().forEach((id, broker) -> {
            if (!Objects.equals(brokerEpochs.put(id, broker.epoch()), broker.epoch())) {
                noteFault();
            }
        });
    }

    /** @param before null for a new partition */
    void changed(PartitionId id, PartitionRegistration before, PartitionRegistration now) {
        if (!isEnforced || before == null || !now.hasLeader() || now.leader() == before.leader()) {
            return;
        }
        int count = elections.merge(id, 1, Integer::sum);
        if (count > now.replicas().size()) {
            throw new AssertionError(count + " elections without a new fault: "
                    + cluster.metadata().describe(id) + cluster.checks().describe());
        }
    }
}
