package io.ottla.controller.decide;

import io.ottla.controller.decide.election.LeaderReach;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the records that let partitions take writes again, although a follower cannot reach their leaders. */
final class Detours {
    private Detours() {}

    /** Tells if {@link #around} has to look at the follower's partitions. */
    static boolean isDue(int follower, Set<Integer> unreached, DecisionInput input) {
        return !unreached.isEmpty()
                && input.sessions().isDetourDue(follower)
                && unreached.stream()
                        .anyMatch(id -> input.image().topics().counts().ledBy(id) > 0);
    }

    /** @param unreached the brokers that {@code follower} cannot reach */
    static List<VersionedRecord> around(
            int follower, Set<Integer> unreached, DecisionInput input, PartitionUpdates updates) {
        if (!isDue(follower, unreached, input)) {
            return List.of();
        }
        ClusterImage image = input.image();
        Set<Integer> active = image.nodes().allBrokers().stream()
                .filter(BrokerRegistration::isActive)
                .map(BrokerRegistration::id)
                .collect(Collectors.toSet());
        updates.forEachOn(follower, (topic, id, partition) -> {
            if (partition.replicas().contains(follower) && unreached.contains(partition.leader())) {
                change(topic, id, new LeaderReach(partition, input.sessions().links(), active, input.nowMs()), updates);
            }
        });
        return updates.records();
    }

    private static void change(TopicImage topic, int id, LeaderReach reach, PartitionUpdates updates) {
        PartitionRegistration partition = reach.partition();
        ReplicaList successors = reach.successors();
        int minIsr = updates.minIsr(topic);
        if (successors.isEmpty() || !updates.handOver(topic, id, successors, reach.inSyncAfterHandover(minIsr))) {
            ReplicaList inSync = reach.inSync(minIsr);
            if (!inSync.equals(partition.isr())) {
                updates.alter(topic, id, PartitionChange.Target.of(partition).with(inSync));
            }
        }
    }
}
