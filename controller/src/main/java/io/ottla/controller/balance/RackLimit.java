package io.ottla.controller.balance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The fewest replicas of a partition that its fullest rack must hold. For three replicas, that is one with three racks,
 * and two with two racks. The planner and {@code ottla status} share this rule, so a plan ends the warning.
 */
public final class RackLimit {
    private final Map<Integer, String> racks;
    /** For each limit from 0, the replicas of a partition that all racks together can hold. */
    private final List<Integer> capacities = new ArrayList<>();

    /**
     * @param racks the rack of each broker that has one
     * @param isOpen tells by its id if a broker takes replicas
     */
    public RackLimit(Map<Integer, String> racks, IntPredicate isOpen) {
        this.racks = racks;
        Map<String, Integer> sizes = new HashMap<>();
        racks.forEach((id, rack) -> sizes.merge(rack, isOpen.test(id) ? 1 : 0, Integer::sum));
        int largest = sizes.values().stream().max(Integer::compare).orElse(0);
        IntStream.rangeClosed(0, largest)
                .forEach(limit -> capacities.add(sizes.values().stream()
                        .mapToInt(size -> Math.min(size, limit))
                        .sum()));
    }

    static RackLimit of(Layout layout) {
        Map<Integer, String> racks = new HashMap<>();
        Set<Integer> open = new HashSet<>();
        for (Layout.Broker broker : layout.brokers()) {
            broker.rack().ifPresent(rack -> racks.put(broker.id(), rack));
            if (broker.roomBytes() >= 0) {
                open.add(broker.id());
            }
        }
        return new RackLimit(racks, open::contains);
    }

    /** Returns {@code replicas} if too few brokers have a rack and take replicas. */
    public int forReplicas(int replicas) {
        for (int limit = 1; limit < capacities.size(); limit++) {
            if (capacities.get(limit) >= replicas) {
                return limit;
            }
        }
        return replicas;
    }

    /** The most of these replicas that one rack holds. A broker without a rack counts in none. */
    public int mostInOneRack(List<Integer> replicas) {
        int most = 0;
        for (int id : replicas) {
            String rack = racks.get(id);
            int count = 0;
            for (int other : replicas) {
                count += rack != null && rack.equals(racks.get(other)) ? 1 : 0;
            }
            most = Math.max(most, count);
        }
        return most;
    }
}
