package io.ottla.controller.balance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Evens out the preferred leaders by the order of replicas, which copies nothing. If a busy broker shares no partition
 * with an idle one, a chain of brokers between them each hand one partition on.
 */
final class LeaderSpread {
    private final Map<BrokerDraft, Integer> led = new LinkedHashMap<>();
    /** The partitions whose leader may change, by leader and follower. No set is empty. */
    private final Map<BrokerDraft, Map<BrokerDraft, SequencedSet<PartitionDraft>>> offers = new HashMap<>();

    LeaderSpread(List<BrokerDraft> brokers, List<PartitionDraft> all, List<PartitionDraft> changeable) {
        for (BrokerDraft broker : brokers) {
            led.put(broker, 0);
            offers.put(broker, new LinkedHashMap<>());
        }
        all.forEach(partition -> led.merge(partition.leader(), 1, Integer::sum));
        changeable.forEach(this::offer);
    }

    void even() {
        List<BrokerDraft> givers = new ArrayList<>(led.keySet());
        while (!givers.isEmpty()) {
            BrokerDraft busiest = Collections.max(givers, Comparator.comparing(led::get));
            if (!relieve(busiest)) {
                givers.remove(busiest);
            }
        }
    }

    /** Searches breadth first for a broker that leads at least two partitions fewer. */
    private boolean relieve(BrokerDraft busy) {
        Map<BrokerDraft, BrokerDraft> reachedFrom = new HashMap<>(Map.of(busy, busy));
        Queue<BrokerDraft> queue = new ArrayDeque<>(List.of(busy));
        while (!queue.isEmpty()) {
            BrokerDraft giver = queue.remove();
            Set<BrokerDraft> takers = offers.get(giver).keySet();
            Optional<BrokerDraft> idle = takers.stream().min(Comparator.comparing(led::get));
            if (idle.isPresent() && led.get(idle.get()) <= led.get(busy) - 2) {
                reachedFrom.putIfAbsent(idle.get(), giver);
                for (BrokerDraft taker = idle.get(); !taker.equals(busy); taker = reachedFrom.get(taker)) {
                    handOver(reachedFrom.get(taker), taker);
                }
                return true;
            }
            for (BrokerDraft taker : takers) {
                if (reachedFrom.putIfAbsent(taker, giver) == null) {
                    queue.add(taker);
                }
            }
        }
        return false;
    }

    private void handOver(BrokerDraft from, BrokerDraft to) {
        PartitionDraft partition = offers.get(from).get(to).getLast();
        for (BrokerDraft replica : partition.replicas()) {
            offers.get(from).computeIfPresent(replica, (follower, offered) -> {
                offered.remove(partition);
                return offered.isEmpty() ? null : offered;
            });
        }
        partition.prefer(to);
        offer(partition);
        led.merge(from, -1, Integer::sum);
        led.merge(to, 1, Integer::sum);
    }

    private void offer(PartitionDraft partition) {
        partition.replicas().stream()
                .skip(1)
                .filter(BrokerDraft::isOpen)
                .forEach(follower -> offers.get(partition.leader())
                        .computeIfAbsent(follower, unused -> new LinkedHashSet<>())
                        .add(partition));
    }
}
