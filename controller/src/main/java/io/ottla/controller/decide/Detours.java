package io.ottla.controller.decide;

import io.ottla.controller.decide.election.BrokenLinks;
import io.ottla.controller.decide.election.LeaderReach;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Controller command, which the controller itself submits: lets partitions take writes again, although a follower cannot
 * reach their leaders. The reply is always true.
 *
 * @param partitions partitions that exist
 */
public record Detours(int follower, List<TopicPartition> partitions) implements Command<Boolean> {
    @Override
    public Decision<Boolean> decide(DecisionInput input) {
        ClusterImage image = input.image();
        BrokenLinks links = input.sessions().links();
        Set<Integer> active = image.nodes().allBrokers().stream()
                .filter(BrokerRegistration::isActive)
                .map(BrokerRegistration::id)
                .collect(Collectors.toSet());
        PartitionUpdates updates = new PartitionUpdates(input);
        image.topics().forEach(active.contains(follower) ? partitions : List.of(), (topic, id, partition) -> {
            if (links.isBroken(follower, partition.leader())
                    && active.contains(partition.leader())
                    && partition.replicas().contains(follower)) {
                change(topic, id, new LeaderReach(partition, links, active, input.nowMs()), updates);
            }
        });
        return Decision.of(updates.records(), true);
    }

    private static void change(TopicImage topic, int id, LeaderReach reach, PartitionUpdates updates) {
        PartitionRegistration partition = reach.partition();
        ReplicaList successors = reach.successors();
        int minIsr = updates.minIsr(topic, id);
        if (successors.isEmpty() || !updates.handOver(topic, id, successors, reach.inSyncAfterHandover(minIsr))) {
            ReplicaList inSync = reach.inSync(minIsr);
            if (!inSync.equals(partition.isr())) {
                updates.alter(topic, id, PartitionChange.Target.of(partition).with(inSync));
            }
        }
    }
}
