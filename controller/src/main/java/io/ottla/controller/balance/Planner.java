package io.ottla.controller.balance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Plans moves. No plan lowers a partition's number of replicas or its spread over racks, or copies more to a broker
 * than it has room for. The same layout gives the same plan.
 */
public final class Planner {
    private final List<BrokerDraft> brokers;
    private final List<PartitionDraft> partitions = new ArrayList<>();

    private Planner(Layout layout) {
        var racks = layout.brokers().stream().map(Layout.Broker::rack).toList();
        Map<Integer, BrokerDraft> byId = new TreeMap<>();
        layout.brokers()
                .forEach(broker -> byId.put(broker.id(), new BrokerDraft(broker, racks.indexOf(broker.rack()))));
        brokers = List.copyOf(byId.values());
        List<Layout.Partition> mixed = new ArrayList<>(layout.partitions());
        // Mixes the topics, so that neighbouring partitions are a fair sample of all.
        mixed.sort(Comparator.comparingInt(each -> Integer.reverse(each.name().hashCode())));
        for (Layout.Partition partition : mixed) {
            PartitionDraft draft = new PartitionDraft(partition);
            partition.replicas().forEach(id -> draft.add(byId.get(id)));
            partitions.add(draft);
        }
    }

    /** Evens out replicas, bytes and preferred leaders, as far as racks and room allow. */
    public static List<Move> balance(Layout layout) {
        Planner planner = new Planner(layout);
        new ReplicaSpread(planner.brokers).even();
        return planner.finish(planner.partitions);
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
     * Moves all replicas of a broker, and no others.
     *
     * @throws BalanceException when the broker is unknown, or a replica has no other place
     */
    public static List<Move> drain(Layout layout, int brokerId) {
        Planner planner = new Planner(layout);
        BrokerDraft drained = planner.brokers.stream()
                .filter(broker -> broker.id() == brokerId)
                .findAny()
                .orElseThrow(() -> new BalanceException(
                        "broker " + brokerId + " is not running and has no replicas; the brokers are "
                                + planner.brokers.stream().map(BrokerDraft::id).toList()));
        List<PartitionDraft> led = drained.partitions()
                .filter(each -> each.leader().equals(drained))
                .toList();
        for (PartitionDraft partition : largestFirst(drained.partitions())) {
            List<BrokerDraft> takers = planner.takers(partition, 1).stream()
                    .filter(taker -> partition.keepsSpread(drained, taker))
                    .toList();
            if (takers.isEmpty()) {
                throw new BalanceException(
                        partition.name() + " would be spread less well over the racks; first add a broker to rack "
                                + drained.rack().orElseThrow() + ", or " + toGiveUpRack(layout, brokerId));
            }
            partition.move(drained, best(partition, takers));
        }
        return planner.finish(led);
    }

    /**
     * Tells how a drain goes on without the broker's rack.
     *
     * @throws BalanceException when it would be refused even then
     */
    private static String toGiveUpRack(Layout layout, int brokerId) {
        drain(layout.withoutRackOf(brokerId), brokerId);
        boolean hasOnlyReplica =
                layout.partitions().stream().anyMatch(each -> each.replicas().equals(List.of(brokerId)));
        return hasOnlyReplica
                ? "copy the partitions that only broker " + brokerId + " has, by 'ottla balance --replicas 2 --apply',"
                        + " and run this command again to learn how to give that rack up"
                : "stop broker " + brokerId + " and run 'ottla kafka-cluster unregister --id " + brokerId
                        + "' to give that rack up";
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
        for (PartitionDraft partition : raised) {
            while (partition.replicas().size() < replicas) {
                int lacking = replicas - partition.replicas().size();
                partition.add(best(partition, planner.takers(partition, lacking)));
            }
        }
        return planner.finish(raised);
    }

    private static List<PartitionDraft> largestFirst(Stream<PartitionDraft> partitions) {
        return partitions
                .sorted(Comparator.comparingLong(PartitionDraft::bytes).reversed())
                .toList();
    }

    /** Returns the brokers that could get a replica of the partition, at least {@code wanted}. */
    private List<BrokerDraft> takers(PartitionDraft partition, int wanted) {
        List<BrokerDraft> others = brokers.stream()
                .filter(broker -> !partition.replicas().contains(broker))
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

    private static BrokerDraft best(PartitionDraft partition, List<BrokerDraft> takers) {
        return takers.stream()
                .filter(taker -> taker.hasRoomFor(partition))
                .min(Comparator.comparingInt(partition::replicasInRackOf)
                        .thenComparingInt(BrokerDraft::replicas)
                        .thenComparingLong(BrokerDraft::bytes))
                .orElseThrow(() -> new BalanceException("no broker that may take " + partition.name()
                        + " has room for its " + partition.bytes() + " bytes; free some disk space, or add a broker"));
    }

    private List<Move> finish(List<PartitionDraft> mayChangeLeader) {
        new LeaderSpread(brokers, partitions, mayChangeLeader).even();
        return partitions.stream()
                .flatMap(partition -> partition.change().stream())
                .sorted(Comparator.comparing(Move::partition))
                .toList();
    }
}
