package io.ottla.controller.balance;

import io.ottla.storage.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The places of a cluster's replicas. Each broker that has a replica is listed. */
public record Layout(List<Broker> brokers, List<Partition> partitions) {
    /**
     * @param rack empty if the broker has none, or if it is unknown
     * @param roomBytes the most bytes that may be copied to the broker; negative if it takes no replicas
     * @param leaderSurplus as in {@link LeaderSurplus}
     */
    public record Broker(int id, Optional<String> rack, long roomBytes, int leaderSurplus) {
        public static final long CLOSED = -1;

        public Broker(int id, Optional<String> rack, long roomBytes) {
            this(id, rack, roomBytes, 0);
        }

        public boolean isOpen() {
            return roomBytes >= 0;
        }
    }

    /**
     * @param replicas the preferred leader is first
     * @param bytes the size of one replica
     * @param bytesPerSecond the traffic that goes wherever the leader is; 0 if it is unknown
     */
    public record Partition(TopicPartition name, List<Integer> replicas, long bytes, long bytesPerSecond) {
        public Partition(TopicPartition name, List<Integer> replicas, long bytes) {
            this(name, replicas, bytes, 0);
        }
    }

    /** The traffic of all partitions. */
    public long bytesPerSecond() {
        return partitions.stream().mapToLong(Partition::bytesPerSecond).sum();
    }

    /** The traffic of each preferred leader, by its id. */
    public SortedMap<Integer, Long> bytesPerSecondByLeader() {
        SortedMap<Integer, Long> sums = new TreeMap<>();
        partitions.forEach(each -> sums.merge(each.replicas().getFirst(), each.bytesPerSecond(), Long::sum));
        return sums;
    }

    /** Returns the layout with these rates. A partition that is not listed has no traffic. */
    public Layout withTraffic(Map<TopicPartition, Long> bytesPerSecond) {
        return new Layout(
                brokers,
                partitions.stream()
                        .map(old -> new Partition(
                                old.name(), old.replicas(), old.bytes(), bytesPerSecond.getOrDefault(old.name(), 0L)))
                        .toList());
    }

    public Layout withoutTraffic() {
        return withTraffic(Map.of());
    }

    public Layout with(LeaderSurplus surplus) {
        return new Layout(
                brokers.stream()
                        .map(old -> new Broker(
                                old.id(),
                                old.rack(),
                                old.roomBytes(),
                                surplus.byBroker().getOrDefault(old.id(), 0)))
                        .toList(),
                partitions);
    }

    /** Returns the layout in which the racks of these brokers are unknown, as they are once the brokers are unregistered. */
    public Layout withoutRacksOf(Set<Integer> brokerIds) {
        return with(brokerIds, old -> new Broker(old.id(), Optional.empty(), old.roomBytes(), old.leaderSurplus()));
    }

    /** Returns the layout in which these brokers take no replicas. */
    Layout closing(Set<Integer> brokerIds) {
        return with(brokerIds, old -> new Broker(old.id(), old.rack(), Broker.CLOSED, old.leaderSurplus()));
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
        Map<TopicPartition, List<Integer>> moved = new HashMap<>();
        moves.forEach(move -> moved.put(move.partition(), move.to()));
        return new Layout(
                brokers,
                partitions.stream()
                        .map(old -> new Partition(
                                old.name(),
                                moved.getOrDefault(old.name(), old.replicas()),
                                old.bytes(),
                                old.bytesPerSecond()))
                        .toList());
    }
}
