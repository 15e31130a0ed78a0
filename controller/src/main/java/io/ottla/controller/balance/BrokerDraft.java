package io.ottla.controller.balance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A broker with the replicas that the plan gives it so far. */
final class BrokerDraft {
    static final Comparator<BrokerDraft> LEAST_BUSY_FIRST =
            Comparator.comparingLong(BrokerDraft::traffic).thenComparingInt(BrokerDraft::id);

    /** A choice among more replicas is hardly better, and makes large clusters slow to plan. */
    private static final int CANDIDATES_MAX = 24;

    private static final Comparator<PartitionDraft> SMALLEST_FIRST =
            Comparator.comparingLong(PartitionDraft::bytes).thenComparing(PartitionDraft::name);

    private final Layout.Broker broker;
    private final int rackNumber;
    private final SequencedSet<PartitionDraft> held = new LinkedHashSet<>();
    /** The same replicas. Empty until a swap needs them. */
    private final NavigableSet<PartitionDraft> bySize = new TreeSet<>(SMALLEST_FIRST);

    /** The numbers of the racks to which none of its replicas may move, as far as that has been found out. */
    private final Set<Integer> barredRacks = new HashSet<>();

    private final Map<String, Integer> replicasByTopic = new HashMap<>();
    private boolean isSorted;
    private long bytes;
    private long copiedBytes;
    /** The bytes per second of the partitions that it leads. */
    private long traffic;

    private long trafficMax = Long.MAX_VALUE;
    private int leaderSurplus;

    /** @param rackNumber the same for the brokers of one rack, and quicker to compare than its name */
    BrokerDraft(Layout.Broker broker, int rackNumber) {
        this.broker = broker;
        this.rackNumber = rackNumber;
        this.leaderSurplus = broker.leaderSurplus();
    }

    /** Returns the brokers with more than this traffic, the busiest first. */
    static List<BrokerDraft> busierThan(long traffic, List<BrokerDraft> brokers) {
        return brokers.stream()
                .filter(broker -> broker.traffic > traffic)
                .sorted(LEAST_BUSY_FIRST.reversed())
                .toList();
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

    long traffic() {
        return traffic;
    }

    void addTraffic(long change) {
        traffic += change;
    }

    /** Sets the traffic up to which the broker takes leaders for the sake of even counts or bytes. */
    void limitTraffic(long max) {
        trafficMax = max;
    }

    /** Tells if the broker can take this much more traffic within its {@linkplain #limitTraffic limit}. */
    boolean bears(long moreTraffic) {
        return moreTraffic == 0 || traffic + moreTraffic <= trafficMax;
    }

    /** The partitions with traffic that it leads. */
    List<PartitionDraft> ledHeaviestFirst() {
        return held.stream()
                .filter(each -> each.trafficAt(this) > 0)
                .sorted(Comparator.comparingLong(PartitionDraft::traffic)
                        .reversed()
                        .thenComparing(PartitionDraft::name))
                .toList();
    }

    int leaderSurplus() {
        return leaderSurplus;
    }

    void forgetLeaderSurplus() {
        leaderSurplus = 0;
    }

    int replicas() {
        return held.size();
    }

    int replicasOf(String topic) {
        return replicasByTopic.getOrDefault(topic, 0);
    }

    boolean isOpen() {
        return broker.isOpen();
    }

    /** Replicas that leave make no room, so the moves are safe in any order. */
    boolean hasRoomFor(PartitionDraft partition) {
        return copiedBytes + partition.bytesToCopyTo(this) <= broker.roomBytes();
    }

    void add(PartitionDraft partition) {
        held.addLast(partition);
        if (isSorted) {
            bySize.add(partition);
        }
        forgetBarredRacks();
        count(partition, 1);
    }

    void remove(PartitionDraft partition) {
        held.remove(partition);
        bySize.remove(partition);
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

    /** A view, which follows the later moves. */
    NavigableSet<PartitionDraft> smallestFirst() {
        if (!isSorted) {
            isSorted = true;
            bySize.addAll(held);
        }
        return Collections.unmodifiableNavigableSet(bySize);
    }
}
