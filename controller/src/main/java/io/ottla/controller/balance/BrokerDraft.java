package io.ottla.controller.balance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A broker with the replicas that the plan gives it so far. */
final class BrokerDraft {
    /** A choice among more replicas is hardly better, and makes large clusters slow to plan. */
    private static final int CANDIDATES_MAX = 24;

    private final Layout.Broker broker;
    private final int rackNumber;
    private final Deque<PartitionDraft> held = new ArrayDeque<>();
    private final Map<String, Integer> replicasByTopic = new HashMap<>();
    private long bytes;
    private long copiedBytes;

    /** @param rackNumber the same for the brokers of one rack, and quicker to compare than its name */
    BrokerDraft(Layout.Broker broker, int rackNumber) {
        this.broker = broker;
        this.rackNumber = rackNumber;
    }

    int id() {
        return broker.id();
    }

    Optional<String> rack() {
        return broker.rack();
    }

    boolean sharesRackWith(BrokerDraft other) {
        return rackNumber == other.rackNumber;
    }

    long bytes() {
        return bytes;
    }

    int replicas() {
        return held.size();
    }

    int replicasOf(String topic) {
        return replicasByTopic.getOrDefault(topic, 0);
    }

    boolean isOpen() {
        return broker.roomBytes() >= 0;
    }

    /** Replicas that leave make no room, so the moves are safe in any order. */
    boolean hasRoomFor(PartitionDraft partition) {
        return copiedBytes + partition.bytesToCopyTo(this) <= broker.roomBytes();
    }

    void add(PartitionDraft partition) {
        held.addLast(partition);
        count(partition, 1);
    }

    void remove(PartitionDraft partition) {
        held.removeLastOccurrence(partition);
        count(partition, -1);
    }

    private void count(PartitionDraft partition, int change) {
        replicasByTopic.merge(partition.topic(), change, Integer::sum);
        bytes += change * partition.bytes();
        copiedBytes += change * partition.bytesToCopyTo(this);
    }

    /** Returns some of the wanted partitions, if there are any. The next call goes on where this one ends. */
    Stream<PartitionDraft> candidates(Predicate<PartitionDraft> wanted) {
        List<PartitionDraft> found = new ArrayList<>();
        for (int left = held.size(); left > 0 && found.size() < CANDIDATES_MAX; left--) {
            PartitionDraft next = held.removeFirst();
            held.addLast(next);
            if (wanted.test(next)) {
                found.add(next);
            }
        }
        return found.stream();
    }

    Stream<PartitionDraft> partitions() {
        return held.stream();
    }
}
