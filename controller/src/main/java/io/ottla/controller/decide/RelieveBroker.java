package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;

/**
 * Controller command: takes from a broker in {@link Doubt} the work that others can do. The doubt may be wrong, so no
 * partition becomes worse off than it would be by waiting:
 *
 * <ul>
 *   <li>The lead passes only to another in-sync replica.
 *   <li>The broker leaves the in-sync replicas only if {@code min.insync.replicas} remain.
 *   <li>The broker is fenced only if it can leave them in all partitions.
 * </ul>
 *
 * <p>The reply tells if this command has fenced the broker.
 */
public record RelieveBroker(int brokerId, long brokerEpoch, Doubt doubt) implements Command<Boolean> {
    @Override
    public Decision<Boolean> decide(DecisionInput input) {
        BrokerRegistration broker = input.image().nodes().broker(brokerId);
        if (broker == null || broker.epoch() != brokerEpoch || broker.fenced()) {
            return Decision.reply(false);
        }
        PartitionUpdates updates = new PartitionUpdates(input);
        boolean isNeeded = false;
        for (TopicImage topic : input.image().topics().all()) {
            for (int id : topic.partitions().keySet()) {
                isNeeded |= !relieve(topic, id, input, updates);
            }
        }
        return isNeeded
                ? Decision.of(updates.records(), false, new SessionChange.Doubted(brokerId, doubt))
                : Decision.of(Fencing.fence(broker, input), true, new SessionChange.Fenced(brokerId));
    }

    /** Returns true if the partition can do without the broker. */
    private boolean relieve(TopicImage topic, int id, DecisionInput input, PartitionUpdates updates) {
        PartitionRegistration partition = topic.partition(id);
        if (!partition.hasLeader() || !partition.isr().contains(brokerId)) {
            return true;
        }
        ReplicaList others = partition.isr().without(brokerId);
        ReplicaList sound = others.filter(other -> isSound(other, input));
        boolean isSpare = sound.size() >= updates.minIsr(topic);
        if (partition.leader() == brokerId) {
            return updates.handOver(topic, id, sound, isSpare ? others : partition.isr()) && isSpare;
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
