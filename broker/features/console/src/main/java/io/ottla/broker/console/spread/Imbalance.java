package io.ottla.broker.console.spread;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;

/**
 * Finds two brokers of which one has much more to do, and could pass some of it to the other. This takes one look at
 * each partition, so it can run each second. The planner of moves cannot.
 */
public final class Imbalance {
    private static final double RATIO_MAX = 1.5;

    /** A few small topics differ by this much by chance. */
    private static final int DIFFERENCE_MAX = 2;

    private final Map<Integer, Broker> brokers = new TreeMap<>();
    private final Map<String, Integer> replicasOfRacks = new HashMap<>();

    private static final class Broker {
        final int id;
        final String rack;
        final int leaderSurplus;

        /** The brokers that could lead one of the partitions that this one leads. */
        final Set<Integer> successors = new HashSet<>();

        int replicas;
        int leads;

        Broker(int id, String rack, int leaderSurplus) {
            this.id = id;
            this.leaderSurplus = leaderSurplus;
            this.rack = rack;
        }
    }

    /**
     * Adds a broker that takes replicas. Called before {@link #addPartition}.
     *
     * @param rack null if it has none
     * @param leaderSurplus the leaders that it has above the mean count, or below it, for the sake of even traffic
     */
    public void addBroker(int id, String rack, int leaderSurplus) {
        brokers.put(id, new Broker(id, Objects.requireNonNullElse(rack, ""), leaderSurplus));
    }

    public void addPartition(int leader, List<Integer> replicas) {
        for (int id : replicas) {
            Broker broker = brokers.get(id);
            if (broker != null) {
                broker.replicas++;
                replicasOfRacks.merge(broker.rack, 1, Integer::sum);
                if (id == leader) {
                    broker.leads++;
                    broker.successors.addAll(replicas);
                }
            }
        }
    }

    /** Describes the imbalance of replicas, or else that of leaders; empty if there is none. */
    public Optional<String> sentence() {
        return find("Replicas", broker -> broker.replicas, this::canMove)
                .or(() -> find("Leaders", broker -> broker.leads, Imbalance::canHandOver));
    }

    /** A gap that {@code ottla balance} has made for the sake of even traffic is no imbalance. */
    private static boolean canHandOver(Broker from, Broker to) {
        return from.successors.contains(to.id)
                && (from.leads - from.leaderSurplus) - (to.leads - to.leaderSurplus) > DIFFERENCE_MAX;
    }

    /** A rack with fewer brokers must hold as many replicas as the others. */
    private boolean canMove(Broker from, Broker to) {
        return from.rack.equals(to.rack) || replicasOfRacks.get(from.rack) > replicasOfRacks.getOrDefault(to.rack, 0);
    }

    private Optional<String> find(String things, ToIntFunction<Broker> count, BiPredicate<Broker, Broker> canPass) {
        List<Broker> rising =
                brokers.values().stream().sorted(Comparator.comparingInt(count)).toList();
        for (Broker from : rising.reversed()) {
            for (Broker to : rising) {
                int many = count.applyAsInt(from);
                int few = count.applyAsInt(to);
                if (many - few > DIFFERENCE_MAX && many > RATIO_MAX * few && canPass.test(from, to)) {
                    return Optional.of(things + " are out of balance: broker " + from.id + " has " + many + ", broker "
                            + to.id + " has " + few);
                }
            }
        }
        return Optional.empty();
    }
}
