package io.ottla.controller.balance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Chooses the broker for a replica. Each rack keeps its brokers in the order of their load, so a choice looks at the
 * racks, and not at all brokers. While this is in use, the drafts change only by its methods.
 */
final class Takers {
    private static final Comparator<BrokerDraft> EMPTIEST_FIRST = Comparator.comparingInt(BrokerDraft::replicas)
            .thenComparingLong(BrokerDraft::bytes)
            .thenComparingInt(BrokerDraft::id);

    private final Map<Optional<String>, SortedSet<BrokerDraft>> racks = new LinkedHashMap<>();

    Takers(List<BrokerDraft> brokers) {
        brokers.forEach(this::list);
    }

    /**
     * Returns the emptiest broker with room, of the racks that have the fewest replicas of the partition.
     *
     * @param isRackAllowed takes any broker of a rack
     */
    Optional<BrokerDraft> best(PartitionDraft partition, Predicate<BrokerDraft> isRackAllowed) {
        List<BrokerDraft> offered = new ArrayList<>();
        for (SortedSet<BrokerDraft> rack : racks.values()) {
            for (BrokerDraft broker : isRackAllowed.test(rack.first()) ? rack : List.<BrokerDraft>of()) {
                if (!partition.replicas().contains(broker) && broker.hasRoomFor(partition)) {
                    offered.add(broker);
                    break;
                }
            }
        }
        return offered.stream()
                .min(Comparator.comparingInt(partition::replicasInRackOf).thenComparing(EMPTIEST_FIRST));
    }

    void add(PartitionDraft partition, BrokerDraft to) {
        unlist(to);
        partition.add(to);
        list(to);
    }

    void move(PartitionDraft partition, BrokerDraft from, BrokerDraft to) {
        unlist(from);
        unlist(to);
        partition.move(from, to);
        list(from);
        list(to);
    }

    private void list(BrokerDraft broker) {
        if (broker.isOpen()) {
            racks.computeIfAbsent(broker.rack(), any -> new TreeSet<>(EMPTIEST_FIRST))
                    .add(broker);
        }
    }

    private void unlist(BrokerDraft broker) {
        if (broker.isOpen()) {
            racks.get(broker.rack()).remove(broker);
        }
    }
}
