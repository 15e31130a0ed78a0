package io.ottla.controller.image;

import io.ottla.storage.TopicPartition;
import java.util.Set;
import java.util.TreeSet;
import org.pcollections.TreePMap;

/**
 * Finds the partitions that an event concerns, without a search through all topics. An immutable part of {@link
 * TopicsImage}.
 *
 * @param byBroker the partitions that name each broker as a replica, by broker id; brokers without any are left out
 * @param displaced the partitions that are not led by their preferred leader, including those without a leader
 * @param reassigning the partitions with a reassignment under way
 * @param handingOver the partitions with an open {@link HandOver}
 */
public record PartitionIndex(
        TreePMap<Integer, SortedPartitions> byBroker,
        SortedPartitions displaced,
        SortedPartitions reassigning,
        SortedPartitions handingOver) {
    static final PartitionIndex EMPTY = new PartitionIndex(
            TreePMap.empty(), SortedPartitions.EMPTY, SortedPartitions.EMPTY, SortedPartitions.EMPTY);

    /** The partitions that name the broker as a replica. */
    public SortedPartitions on(int brokerId) {
        return byBroker.getOrDefault(brokerId, SortedPartitions.EMPTY);
    }

    /** The index after a partition has changed from {@code before}, which is null for a new one. */
    PartitionIndex replace(TopicPartition name, PartitionRegistration before, PartitionRegistration after) {
        ReplicaList was = before == null ? ReplicaList.EMPTY : brokersOf(before);
        ReplicaList is = brokersOf(after);
        TreePMap<Integer, SortedPartitions> sets = byBroker;
        for (int at = 0; at < was.size(); at++) {
            if (!is.contains(was.get(at))) {
                sets = with(sets, was.get(at), on(was.get(at)).minus(name));
            }
        }
        for (int at = 0; at < is.size(); at++) {
            if (!was.contains(is.get(at))) {
                sets = with(sets, is.get(at), on(is.get(at)).plus(name));
            }
        }
        return new PartitionIndex(
                sets,
                follow(displaced, name, before != null && !before.isLedByPreferred(), !after.isLedByPreferred()),
                follow(reassigning, name, before != null && before.isReassigning(), after.isReassigning()),
                follow(handingOver, name, before != null && before.isHandingOver(), after.isHandingOver()));
    }

    private static SortedPartitions follow(SortedPartitions set, TopicPartition name, boolean wasIn, boolean isIn) {
        if (wasIn == isIn) {
            return set;
        }
        return isIn ? set.plus(name) : set.minus(name);
    }

    PartitionIndex without(TopicImage topic) {
        Set<Integer> brokers = new TreeSet<>();
        for (PartitionRegistration partition : topic.partitions().values()) {
            brokers.addAll(brokersOf(partition).toList());
        }
        TreePMap<Integer, SortedPartitions> sets = byBroker;
        for (int broker : brokers) {
            sets = with(sets, broker, on(broker).minusTopic(topic.name()));
        }
        return new PartitionIndex(
                sets,
                displaced.minusTopic(topic.name()),
                reassigning.minusTopic(topic.name()),
                handingOver.minusTopic(topic.name()));
    }

    /** A log from another controller may still name a removed replica as eligible. */
    private static ReplicaList brokersOf(PartitionRegistration partition) {
        ReplicaList replicas = partition.replicas();
        return replicas.containsAll(partition.isr()) && replicas.containsAll(partition.elr())
                ? replicas
                : replicas.union(partition.isr()).union(partition.elr());
    }

    private static TreePMap<Integer, SortedPartitions> with(
            TreePMap<Integer, SortedPartitions> sets, int brokerId, SortedPartitions set) {
        return set.size() == 0 ? sets.minus(brokerId) : sets.plus(brokerId, set);
    }
}
