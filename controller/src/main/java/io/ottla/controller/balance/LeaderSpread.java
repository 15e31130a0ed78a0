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
 *
 * <p>Even traffic outranks even counts. So a broker hands over its lightest partitions, only to a follower that bears
 * their traffic, and only as far as the counts differ by more than the brokers' {@link LeaderSurplus}.
 */
final class LeaderSpread {
    private final Map<BrokerDraft, Integer> led = new LinkedHashMap<>();
    /** The partitions whose leader may change, by leader and follower. The lightest is last, and no set is empty. */
    private final Map<BrokerDraft, Map<BrokerDraft, SequencedSet<PartitionDraft>>> offers = new HashMap<>();

    LeaderSpread(List<BrokerDraft> brokers, List<PartitionDraft> all, List<PartitionDraft> changeable) {
        for (BrokerDraft broker : brokers) {
            led.put(broker, 0);
            offers.put(broker, new LinkedHashMap<>());
        }
        all.forEach(partition -> led.merge(partition.leader(), 1, Integer::sum));
        changeable.stream()
                .sorted(Comparator.comparingLong(PartitionDraft::traffic).reversed())
                .forEach(this::offer);
    }

    /** Returns true after any change. */
    boolean even() {
        boolean hasChanged = pass();
        // With a surplus, a broker that has found no taker may find one after the other brokers' handovers.
        boolean goesOn = hasChanged && led.keySet().stream().anyMatch(broker -> broker.leaderSurplus() != 0);
        while (goesOn) {
            goesOn = pass();
        }
        return hasChanged;
    }

    private boolean pass() {
        boolean hasChanged = false;
        List<BrokerDraft> givers = new ArrayList<>(led.keySet());
        while (!givers.isEmpty()) {
            BrokerDraft busiest = Collections.max(givers, Comparator.comparing(led::get));
            if (relieve(busiest)) {
                hasChanged = true;
            } else {
                givers.remove(busiest);
            }
        }
        return hasChanged;
    }

    /** Searches breadth first for a broker that leads at least two partitions fewer. */
    private boolean relieve(BrokerDraft busy) {
        Map<BrokerDraft, BrokerDraft> reachedFrom = new HashMap<>(Map.of(busy, busy));
        Queue<BrokerDraft> queue = new ArrayDeque<>(List.of(busy));
        while (!queue.isEmpty()) {
            BrokerDraft giver = queue.remove();
            Set<BrokerDraft> takers = offers.get(giver).keySet();
            Optional<BrokerDraft> idle = takers.stream()
                    .filter(taker -> leadsTooFew(taker, busy) && bearsOffer(taker, giver))
                    .min(Comparator.comparing(led::get));
            if (idle.isPresent()) {
                reachedFrom.putIfAbsent(idle.get(), giver);
                for (BrokerDraft taker = idle.get(); !taker.equals(busy); taker = reachedFrom.get(taker)) {
                    handOver(reachedFrom.get(taker), taker);
                }
                return true;
            }
            for (BrokerDraft taker : takers) {
                if (!reachedFrom.containsKey(taker) && bearsOffer(taker, giver)) {
                    reachedFrom.put(taker, giver);
                    queue.add(taker);
                }
            }
        }
        return false;
    }

    /** A surplus only excuses a gap. It never makes one, since the traffic that it was for may be long gone. */
    private boolean leadsTooFew(BrokerDraft idle, BrokerDraft busy) {
        long excused = Math.max(0, (long) busy.leaderSurplus() - idle.leaderSurplus());
        return led.get(busy) - led.get(idle) - excused >= 2;
    }

    private boolean bearsOffer(BrokerDraft taker, BrokerDraft giver) {
        return taker.bears(offers.get(giver).get(taker).getLast().traffic());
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
        partition.openFollowers().forEach(follower -> {
            SequencedSet<PartitionDraft> offered =
                    offers.get(partition.leader()).computeIfAbsent(follower, unused -> new LinkedHashSet<>());
            if (offered.isEmpty() || partition.traffic() <= offered.getLast().traffic()) {
                offered.addLast(partition);
            } else {
                offered.addFirst(partition);
            }
        });
    }
}
