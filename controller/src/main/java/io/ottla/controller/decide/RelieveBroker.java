package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.TopicPartition;
import java.util.List;

/**
 * Controller command, which the controller itself submits: takes from a broker in {@link Doubt} the work that others can do. The doubt may be wrong, so no
 * partition becomes worse off than it would be by waiting:
 *
 * <ul>
 *   <li>The lead passes only to another in-sync replica, whose own heartbeat is not overdue.
 *   <li>The broker leaves the in-sync replicas only if {@code min.insync.replicas} remain.
 *   <li>The broker is fenced only if it can leave them in all partitions.
 * </ul>
 *
 * <p>The reply tells if this command has fenced the broker.
 */
public record RelieveBroker(int brokerId, long brokerEpoch) implements BrokerCommand<Boolean> {
    @Override
    public Decision<Boolean> decide(DecisionInput input) {
        if (!FenceStaleBroker.isLost(brokerId, brokerEpoch, input)) {
            return Decision.reply(false);
        }
        PartitionUpdates updates = new PartitionUpdates(input);
        if (!relieve(input.image().topics().index().on(brokerId).all(), input, updates)) {
            return Decision.of(updates.records(), false);
        }
        BrokerRegistration broker = input.image().nodes().broker(brokerId);
        return Decision.of(Fencing.fenceAfter(updates, broker), true, new SessionChange.Fenced(brokerId));
    }

    @Override
    public List<VersionedRecord> decideAhead(List<TopicPartition> partitions, DecisionInput input) {
        PartitionUpdates updates = new PartitionUpdates(input);
        if (FenceStaleBroker.isLost(brokerId, brokerEpoch, input)) {
            relieve(partitions, input, updates);
        }
        return updates.records();
    }

    /** Returns true if all these partitions can do without the broker. */
    private boolean relieve(List<TopicPartition> partitions, DecisionInput input, PartitionUpdates updates) {
        boolean isSpare = true;
        for (TopicPartition name : partitions) {
            isSpare &= relieve(input.image().topics().topic(name.topic()), name.partition(), input, updates);
        }
        return isSpare;
    }

    /** Returns true if the partition can do without the broker. */
    private boolean relieve(TopicImage topic, int id, DecisionInput input, PartitionUpdates updates) {
        PartitionRegistration partition = topic.partition(id);
        if (!partition.hasLeader() || !partition.isr().contains(brokerId)) {
            return true;
        }
        ReplicaList others = partition.isr().without(brokerId);
        ReplicaList sound = others.filter(other -> isSound(other, input));
        boolean isSpare = sound.size() >= updates.minIsr(topic, id);
        if (partition.leader() == brokerId) {
            ReplicaList successors = sound.filter(other -> !input.sessions().isOverdue(other));
            return updates.handOver(topic, id, successors, isSpare ? others : partition.isr()) && isSpare;
        }
        if (isSpare) {
            updates.alter(topic, id, PartitionChange.Target.of(partition).with(others));
        }
        return isSpare;
    }

    private static boolean isSound(int id, DecisionInput input) {
        NodesImage nodes = input.image().nodes();
        return nodes.isActive(id)
                && input.sessions().isValid(id, nodes.broker(id).epoch(), input.nowMs());
    }
}
