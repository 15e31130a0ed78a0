package io.ottla.controller.image;

import org.pcollections.TreePMap;

/**
 * Counts that can save the controller a search through partitions. For example, if {@code leaderless} is 0, no
 * partition needs a new leader. Immutable.
 *
 * @param led the number of partitions that each broker leads, by broker id; brokers without any are left out
 * @param inSync the number of partitions of which each broker has an in-sync or eligible replica, by broker id; brokers
 *     without any are left out
 * @param leaderless the number of partitions without a leader
 */
public record PartitionCounts(TreePMap<Integer, Integer> led, TreePMap<Integer, Integer> inSync, int leaderless) {
    static final PartitionCounts NONE = new PartitionCounts(TreePMap.empty(), TreePMap.empty(), 0);

    /** The number of partitions that the broker leads. */
    public int ledBy(int broker) {
        return led.getOrDefault(broker, 0);
    }

    /** The number of partitions of which the broker has an in-sync or eligible replica. */
    public int inSyncOn(int broker) {
        return inSync.getOrDefault(broker, 0);
    }

    /** The counts after a partition has changed from {@code before} to {@code after}. Null stands for no partition. */
    PartitionCounts replace(PartitionRegistration before, PartitionRegistration after) {
        TreePMap<Integer, Integer> newLed = move(led, leaderOf(before), leaderOf(after));
        TreePMap<Integer, Integer> newInSync =
                move(move(inSync, isrOf(before), isrOf(after)), elrOf(before), elrOf(after));
        return new PartitionCounts(newLed, newInSync, leaderless + leaderlessIn(after) - leaderlessIn(before));
    }

    PartitionCounts without(TopicImage topic) {
        PartitionCounts left = this;
        for (PartitionRegistration partition : topic.partitions().values()) {
            left = left.replace(partition, null);
        }
        return left;
    }

    private static ReplicaList leaderOf(PartitionRegistration partition) {
        return partition != null && partition.hasLeader() ? ReplicaList.of(partition.leader()) : ReplicaList.EMPTY;
    }

    private static ReplicaList isrOf(PartitionRegistration partition) {
        return partition == null ? ReplicaList.EMPTY : partition.isr();
    }

    private static ReplicaList elrOf(PartitionRegistration partition) {
        return partition == null ? ReplicaList.EMPTY : partition.elr();
    }

    private static int leaderlessIn(PartitionRegistration partition) {
        return partition != null && !partition.hasLeader() ? 1 : 0;
    }

    /** Changes the counts of only those brokers that leave or join. */
    private static TreePMap<Integer, Integer> move(
            TreePMap<Integer, Integer> counts, ReplicaList from, ReplicaList to) {
        return add(add(counts, from, to, -1), to, from, 1);
    }

    private static TreePMap<Integer, Integer> add(
            TreePMap<Integer, Integer> counts, ReplicaList brokers, ReplicaList except, int count) {
        TreePMap<Integer, Integer> sums = counts;
        for (int at = 0; at < brokers.size(); at++) {
            int broker = brokers.get(at);
            if (brokers.indexOf(broker) == at && !except.contains(broker)) {
                int sum = sums.getOrDefault(broker, 0) + count;
                sums = sum == 0 ? sums.minus(broker) : sums.plus(broker, sum);
            }
        }
        return sums;
    }
}
