package io.ottla.broker.cli.balance;

import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The state that a command brings about. */
public sealed interface Goal {
    /**
     * Each partition is spread over the racks, and leaders, replicas, bytes and traffic are even.
     *
     * @param measureMs how long to measure the traffic; 0 to leave the traffic out
     */
    record Even(long measureMs) implements Goal {
        public static final long USUAL_MEASURE_MS = 20_000;

        public Even() {
            this(USUAL_MEASURE_MS);
        }
    }

    /**
     * Some brokers have no replicas.
     *
     * @param racks the racks whose brokers are drained too
     * @param acceptsFewerRacks true if a partition may end up in fewer racks than before
     */
    record Drain(List<Integer> brokerIds, List<String> racks, boolean acceptsFewerRacks) implements Goal {
        public Drain(Integer... brokerIds) {
            this(List.of(brokerIds), List.of(), false);
        }

        /** @throws BalanceException when a rack has no broker */
        public SortedSet<Integer> brokersIn(Layout layout) {
            SortedMap<String, List<Integer>> known = new TreeMap<>();
            layout.brokers()
                    .forEach(broker -> broker.rack()
                            .ifPresent(rack -> known.computeIfAbsent(rack, any -> new ArrayList<>())
                                    .add(broker.id())));
            SortedSet<Integer> ids = new TreeSet<>(brokerIds);
            for (String rack : racks) {
                if (!known.containsKey(rack)) {
                    throw new BalanceException(
                            "no broker has the rack '" + rack + "'; the racks are " + known.keySet());
                }
                ids.addAll(known.get(rack));
            }
            return ids;
        }
    }

    /** @param topics the topics that get at least so many replicas; empty for all */
    record Raise(List<String> topics, int replicas) implements Goal {}
}
