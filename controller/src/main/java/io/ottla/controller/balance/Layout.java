package io.ottla.controller.balance;

import io.ottla.storage.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

    /** Returns the layout in which a broker's rack is unknown, as it is once the broker is unregistered. */
    Layout withoutRackOf(int brokerId) {
        return new Layout(
                brokers.stream()
                        .map(old ->
                                old.id() == brokerId ? new Broker(brokerId, Optional.empty(), old.roomBytes()) : old)
                        .toList(),
                partitions);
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
