package io.ottla.controller.balance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Plans moves. No plan lowers a partition's number of replicas or its spread over racks, or copies more to a broker
 * than it has room for. The same layout gives the same plan.
 */
public final class Planner {
    /** Even counts and even traffic each make room for the other. They usually settle in two or three rounds. */
    private static final int ROUNDS_MAX = 10;

    private final Layout layout;
    private final List<BrokerDraft> brokers;
    private final List<PartitionDraft> partitions = new ArrayList<>();

    private Planner(Layout layout) {
        this.layout = layout;
        var racks = layout.brokers().stream().map(Layout.Broker::rack).toList();
        Map<Integer, BrokerDraft> byId = new TreeMap<>();
        layout.brokers()
                .forEach(broker -> byId.put(broker.id(), new BrokerDraft(broker, racks.indexOf(broker.rack()))));
        brokers = List.copyOf(byId.values());
        List<Layout.Partition> mixed = new ArrayList<>(layout.partitions());
        // Mixes the topics, so that neighbouring partitions are a fair sample of all.
        mixed.sort(Comparator.comparingInt(each -> Integer.reverse(each.name().hashCode())));
        RackLimit limit = RackLimit.of(layout);
        for (Layout.Partition partition : mixed) {
            PartitionDraft draft = new PartitionDraft(
                    partition, limit.forReplicas(partition.replicas().size()));
            partition.replicas().forEach(id -> draft.add(byId.get(id)));
            partitions.add(draft);
        }
    }

    /**
     * Spreads each partition over the racks. Then evens out replicas, bytes, traffic and preferred leaders, as far as room
     * allows. Unless the traffic is {@linkplain TrafficLevels#isQuiet quiet}, no broker ends up busier than the busiest
     * one is now.
     */
    public static List<Move> balance(Layout layout) {
        TrafficLevels levels = TrafficLevels.of(layout);
        Planner planner = new Planner(levels.isQuiet() ? layout.withoutTraffic() : layout);
        planner.spreadOverRacks();
        if (levels.isQuiet()) {
            new ReplicaSpread(planner.brokers).even();
            return planner.finish(planner.partitions);
        }
        boolean hasChanged = true;
        for (int round = 0; hasChanged && round < ROUNDS_MAX; round++) {
            hasChanged = planner.evenWithTraffic(levels);
        }
        return planner.moves();
    }

    /** Returns true after any change. */
    private boolean evenWithTraffic(TrafficLevels levels) {
        limitTraffic(levels);
        boolean hasEvenedReplicas = new ReplicaSpread(brokers).even();
        boolean hasEvenedTraffic = new TrafficSpread(brokers, levels).even();
        if (hasEvenedTraffic) {
            brokers.forEach(BrokerDraft::forgetLeaderSurplus);
        }
        limitTraffic(levels);
        boolean hasEvenedLeaders = new LeaderSpread(brokers, partitions, partitions).even();
        return hasEvenedReplicas || hasEvenedTraffic || hasEvenedLeaders;
    }

    /** For the sake of counts and bytes, no broker may pass the busiest one, or come close to needing relief. */
    private void limitTraffic(TrafficLevels levels) {
        long highest = brokers.stream().mapToLong(BrokerDraft::traffic).max().orElse(0);
        brokers.forEach(broker -> broker.limitTraffic(Math.min(highest, levels.goal())));
    }

    /** Changes only preferred leaders. */
    static List<Move> evenLeaderCounts(Layout layout) {
        Planner planner = new Planner(layout);
        return planner.finish(planner.partitions);
    }

    /** A replica for which no other rack has room stays. */
    private void spreadOverRacks() {
        Takers takers = new Takers(brokers);
        for (PartitionDraft partition :
                largestFirst(partitions.stream().filter(each -> each.surplus().isPresent()))) {
            for (var from = partition.surplus(); from.isPresent(); from = partition.surplus()) {
                Optional<BrokerDraft> to = takers.best(partition, partition::hasPlaceInRackOf);
                if (to.isEmpty()) {
                    break;
                }
                takers.move(partition, from.get(), to.get());
            }
        }
    }

    /**
     * Gives new brokers their share of the replicas and leaders. No other broker gets a replica, and no new one loses
     * any. So plans that follow each other come to an end, however the logs grow.
     */
    public static List<Move> fill(Layout layout, Set<Integer> brokerIds) {
        Planner planner = new Planner(layout);
        new ReplicaSpread(planner.brokers).fill(brokerIds);
        return planner.finish(planner.partitions.stream()
                .filter(each -> each.replicas().stream().map(BrokerDraft::id).anyMatch(brokerIds::contains))
                .toList());
    }

    /**
     * Moves all replicas of these brokers to the other brokers, and no further replicas.
     *
     * @throws BalanceException when a broker is unknown, or a replica has no other place
     */
    public static List<Move> drain(Layout layout, Set<Integer> brokerIds) {
        Planner planner = new Planner(layout.closing(brokerIds));
        List<BrokerDraft> drained =
                brokerIds.stream().sorted().map(planner::brokerWith).toList();
        List<PartitionDraft> led = drained.stream()
                .flatMap(broker ->
                        broker.partitions().filter(each -> each.leader().equals(broker)))
                .toList();
        Takers takers = new Takers(planner.brokers);
        for (PartitionDraft partition :
                largestFirst(drained.stream().flatMap(BrokerDraft::partitions).distinct())) {
            List<BrokerDraft> leaving = partition.replicas().stream()
                    .filter(broker -> brokerIds.contains(broker.id()))
                    .toList();
            for (BrokerDraft from : leaving) {
                int lacking = leaving.size() - leaving.indexOf(from);
                BrokerDraft to = takers.best(partition, taker -> partition.keepsSpread(from, taker))
                        .orElseThrow(() -> planner.noPlace(partition, from, lacking, brokerIds));
                takers.move(partition, from, to);
            }
        }
        return planner.finish(led);
    }

    private BrokerDraft brokerWith(int id) {
        return brokers.stream()
                .filter(broker -> broker.id() == id)
                .findAny()
                .orElseThrow(() -> new BalanceException("broker " + id
                        + " is not running and has no replicas; the brokers are "
                        + brokers.stream().map(BrokerDraft::id).toList()));
    }

    /** Advises giving up racks only if the drain then works. Otherwise that drain throws its own reason. */
    private BalanceException noPlace(PartitionDraft partition, BrokerDraft from, int wanted, Set<Integer> drained) {
        if (takers(partition, wanted, drained).stream().anyMatch(taker -> partition.keepsSpread(from, taker))) {
            return noRoom(partition);
        }
        drain(layout.withoutRacksOf(drained), drained);
        return new BalanceException(partition.name() + " would be spread less well over the racks; first add a broker"
                + " to rack " + from.rack().orElseThrow()
                + " and drain the old brokers by their ids, or add --fewer-racks to the drain");
    }

    /**
     * Adds replicas to the partitions of these topics that have fewer than {@code replicas}, and moves no others.
     *
     * @throws BalanceException when a replica has no place
     */
    public static List<Move> raise(Layout layout, Set<String> topics, int replicas) {
        Planner planner = new Planner(layout);
        List<PartitionDraft> raised = largestFirst(planner.partitions.stream()
                .filter(each -> topics.contains(each.topic()) && each.replicas().size() < replicas));
        Takers takers = new Takers(planner.brokers);
        for (PartitionDraft partition : raised) {
            while (partition.replicas().size() < replicas) {
                Optional<BrokerDraft> to = takers.best(partition, any -> true);
                if (to.isEmpty()) {
                    planner.takers(partition, replicas - partition.replicas().size(), Set.of());
                    throw noRoom(partition);
                }
                takers.add(partition, to.get());
            }
        }
        return planner.finish(raised);
    }

    private static List<PartitionDraft> largestFirst(Stream<PartitionDraft> partitions) {
        return partitions
                .sorted(Comparator.comparingLong(PartitionDraft::bytes).reversed())
                .toList();
    }

    /**
     * Returns the brokers that could get a replica of the partition, if they had room.
     *
     * @throws BalanceException when they are fewer than {@code wanted}
     */
    private List<BrokerDraft> takers(PartitionDraft partition, int wanted, Set<Integer> drained) {
        List<BrokerDraft> others = brokers.stream()
                .filter(broker -> !partition.replicas().contains(broker) && !drained.contains(broker.id()))
                .toList();
        List<BrokerDraft> takers = others.stream().filter(BrokerDraft::isOpen).toList();
        int lacking = wanted - takers.size();
        if (lacking > 0) {
            List<Integer> closed = others.stream()
                    .filter(broker -> !broker.isOpen())
                    .map(BrokerDraft::id)
                    .toList();
            throw new BalanceException("too few brokers for the replicas of " + partition.name() + "; first add "
                    + (lacking == 1 ? "a broker" : lacking + " brokers")
                    + (closed.isEmpty()
                            ? ""
                            : ". The brokers " + closed + " count once they run and are not cordoned"));
        }
        return takers;
    }

    private static BalanceException noRoom(PartitionDraft partition) {
        return new BalanceException("no broker that may take " + partition.name() + " has room for its "
                + partition.bytes() + " bytes; free some disk space, or add a broker");
    }

    private List<Move> finish(List<PartitionDraft> mayChangeLeader) {
        new LeaderSpread(brokers, partitions, mayChangeLeader).even();
        return moves();
    }

    private List<Move> moves() {
        return partitions.stream()
                .flatMap(partition -> partition.change().stream())
                .sorted(Comparator.comparing(Move::partition))
                .toList();
    }
}
