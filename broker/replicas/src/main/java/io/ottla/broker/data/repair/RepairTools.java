package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.ShardFollower;
import io.ottla.broker.data.follow.TrialReads;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.PartitionWrites;
import io.ottla.controller.image.PartitionRegistration;
import java.util.Comparator;
import java.util.List;

/** The parts of the broker through which the replicas of one shard act. Used on that shard. */
record RepairTools(
        PartitionService service, PartitionTable table, ShardFollower follower, TrialReads reads, RepairNews news) {
    PartitionFailures failures() {
        return table.failures();
    }

    PartitionWrites writes() {
        return table.writes();
    }

    /** The other replicas whose brokers run, in the order in which a repair asks them: the leader, then those in sync. */
    List<Integer> sourcesOf(Partition partition) {
        ClusterView view = service.views().current();
        PartitionRegistration known = registrationOf(partition);
        if (!view.hosts(known)) {
            return List.of();
        }
        return known.replicas().without(view.nodeId()).toList().stream()
                .filter(view.image().nodes()::isActive)
                .sorted(Comparator.comparing((Integer id) -> id != known.leader())
                        .thenComparing(id -> !known.isr().contains(id)))
                .toList();
    }

    boolean isInSync(Partition partition, int replicaId) {
        PartitionRegistration known = registrationOf(partition);
        return known != null && known.isr().contains(replicaId);
    }

    private PartitionRegistration registrationOf(Partition partition) {
        return service.views()
                .current()
                .image()
                .topics()
                .partition(partition.topicId(), partition.name().partition());
    }

    ColdReadGate coldReads() {
        return table.coldReads();
    }
}
