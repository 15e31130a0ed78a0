package io.ottla.controller.balance;

import io.ottla.storage.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The places of a cluster's replicas. Each broker that has a replica is listed. */
public record Layout(List<Broker> brokers, List<Partition> partitions) {
    /**
     * @param rack empty if the broker has none, or if it is unknown
     * @param roomBytes the most bytes that may be copied to the broker; negative if it takes no replicas
     */
    public record Broker(int id, Optional<String> rack, long roomBytes) {
        public static final long CLOSED = -1;
    }

    /**
     * @param replicas the preferred leader is first
     * @param bytes the size of one replica
     */
    public record Partition(TopicPartition name, List<Integer> replicas, long bytes) {}

    /** Returns the layout in which the racks of these brokers are unknown, as they are once the brokers are unregistered. */
    public Layout withoutRacksOf(Set<Integer> brokerIds) {
        return with(brokerIds, old -> new Broker(old.id(), Optional.empty(), old.roomBytes()));
    }

    /** Returns the layout in which these brokers take no replicas. */
    Layout closing(Set<Integer> brokerIds) {
        return with(brokerIds, old -> new Broker(old.id(), old.rack(), Broker.CLOSED));
    }

    private Layout with(Set<Integer> brokerIds, UnaryOperator<Broker> change) {
        return new Layout(
                brokers.stream()
                        .map(old -> brokerIds.contains(old.id()) ? change.apply(old) : old)
                        .toList(),
                partitions);
    }

    /** The partitions of which one rack holds more replicas than the {@link RackLimit}. */
    public List<Partition> crowded() {
        RackLimit limit = RackLimit.of(this);
        return partitions.stream()
                .filter(each -> limit.mostInOneRack(each.replicas())
                        > limit.forReplicas(each.replicas().size()))
                .toList();
    }

    /** Returns the layout with the replicas in their new places. The brokers' room stays as it is. */
    public Layout after(List<Move> moves) {
        Map<TopicPartition, Partition> moved = new HashMap<>();
        moves.forEach(move -> moved.put(move.partition(), new Partition(move.partition(), move.to(), move.bytes())));
        return new Layout(
                brokers,
                partitions.stream()
                        .map(old -> moved.getOrDefault(old.name(), old))
                        .toList());
    }
}
