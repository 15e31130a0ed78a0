package io.ottla.controller.balance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A broker with the replicas that the plan gives it so far. */
final class BrokerDraft {
    /** A choice among more replicas is hardly better, and makes large clusters slow to plan. */
    private static final int CANDIDATES_MAX = 24;

    private final Layout.Broker broker;
    private final int rackNumber;
    private final SequencedSet<PartitionDraft> held = new LinkedHashSet<>();
    /** The numbers of the racks to which none of its replicas may move, as far as that has been found out. */
    private final Set<Integer> barredRacks = new HashSet<>();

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
        forgetBarredRacks();
        count(partition, 1);
    }

    void remove(PartitionDraft partition) {
        held.remove(partition);
        count(partition, -1);
    }

    private void count(PartitionDraft partition, int change) {
        replicasByTopic.merge(partition.topic(), change, Integer::sum);
        bytes += change * partition.bytes();
        copiedBytes += change * partition.bytesToCopyTo(this);
    }

    /** False if no replica may move to the other broker's rack. So one search serves all brokers of that rack. */
    boolean mayGiveToRackOf(BrokerDraft other) {
        if (!barredRacks.contains(other.rackNumber) && held.stream().noneMatch(each -> each.fitsRack(this, other))) {
            barredRacks.add(other.rackNumber);
        }
        return !barredRacks.contains(other.rackNumber);
    }

    void forgetBarredRacks() {
        barredRacks.clear();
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
