package io.ottla.controller.balance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The fewest copies that give each broker a wanted number of replicas, and leave each partition in as many racks as
 * before. It is the cost of the cheapest flow of all replicas, where a broker costs 1 if it lacks the partition:
 *
 * <pre>
 *   source ─┬─► a partition's first replicas in racks ──one each──┬─► the partition in a rack ─► broker ─► sink
 *           └─► its further replicas ─────────────────────────────┘
 * </pre>
 */
final class FewestCopies {
    private static final int SOURCE = 0;
    private static final int SINK = 1;
    private static final int FIRST_BROKER = 2;

    /** The edge at {@code index ^ 1} is the reverse of that at {@code index}. Each takes one replica. */
    private final List<Edge> edges = new ArrayList<>();

    private final BitSet free = new BitSet();
    private int nodes;

    private record Edge(int from, int to, int cost) {}

    private FewestCopies(Layout before, Layout after) {
        nodes = FIRST_BROKER + before.brokers().size();
        after.partitions().forEach(each -> each.replicas().forEach(id -> connect(FIRST_BROKER + id, SINK, 1, 0)));
        var racks = before.brokers().stream()
                .collect(Collectors.groupingBy(Layout.Broker::rack))
                .values();
        for (Layout.Partition partition : before.partitions()) {
            long spread = partition.replicas().stream()
                    .map(id -> before.brokers().get(id).rack())
                    .distinct()
                    .count();
            long others = partition.replicas().size() - spread;
            int first = nodes++;
            int further = nodes++;
            connect(SOURCE, first, spread, 0);
            connect(SOURCE, further, others, 0);
            for (List<Layout.Broker> rack : racks) {
                int inRack = nodes++;
                connect(first, inRack, 1, 0);
                connect(further, inRack, others, 0);
                rack.forEach(broker -> connect(
                        inRack,
                        FIRST_BROKER + broker.id(),
                        1,
                        partition.replicas().contains(broker.id()) ? 0 : 1));
            }
        }
    }

    /** @param after has the wanted numbers of replicas */
    static int of(Layout before, Layout after) {
        FewestCopies flow = new FewestCopies(before, after);
        return before.partitions().stream()
                .flatMap(each -> each.replicas().stream())
                .mapToInt(any -> flow.placeOne())
                .sum();
    }

    private void connect(int from, int to, long capacity, int cost) {
        for (long i = 0; i < capacity; i++) {
            free.set(edges.size());
            edges.add(new Edge(from, to, cost));
            edges.add(new Edge(/* from= */ to, /* to= */ from, -cost));
        }
    }

    /** Sends one replica along the cheapest path (Bellman-Ford), and returns its cost. */
    private int placeOne() {
        int[] costs = new int[nodes];
        int[] via = new int[nodes];
        Arrays.fill(costs, SINK, nodes, Integer.MAX_VALUE / 2);
        for (boolean hasChanged = true; hasChanged; ) {
            hasChanged = false;
            for (int index = free.nextSetBit(0); index >= 0; index = free.nextSetBit(index + 1)) {
                Edge edge = edges.get(index);
                if (costs[edge.from()] + edge.cost() < costs[edge.to()]) {
                    costs[edge.to()] = costs[edge.from()] + edge.cost();
                    via[edge.to()] = index;
                    hasChanged = true;
                }
            }
        }
        for (int node = SINK; node != SOURCE; node = edges.get(via[node]).from()) {
            free.clear(via[node]);
            free.set(via[node] ^ 1);
        }
        return costs[SINK];
    }
}
