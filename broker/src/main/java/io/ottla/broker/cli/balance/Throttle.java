package io.ottla.broker.cli.balance;

import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.Move;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The limit on the copies of one step: a list of replicas on each topic, and a rate on each broker in these lists.
 *
 * <p>The lists carry a mark. They are set before the rates and removed after them. So a later command finds all that a
 * killed one has left, and tells it from an operator's own throttle.
 */
final class Throttle {
    private static final String SENDERS = "leader.replication.throttled.replicas";
    private static final String RECEIVERS = "follower.replication.throttled.replicas";
    private static final List<String> LISTS = List.of(SENDERS, RECEIVERS);
    private static final List<String> RATES =
            List.of("leader.replication.throttled.rate", "follower.replication.throttled.rate");
    /** A replica on a broker that does not exist. */
    private static final String MARK = "0:" + Integer.MAX_VALUE;

    private final ClusterAdmin cluster;
    private final Optional<Long> bytesPerSecond;
    /** The entries {@code partition:broker} of each marked topic. */
    private final Map<ConfigResource, Set<String>> lists = new TreeMap<>();

    private Throttle(ClusterAdmin cluster, Optional<Long> bytesPerSecond) {
        this.cluster = cluster;
        this.bytesPerSecond = bytesPerSecond;
    }

    /**
     * Finds the throttle of an earlier command.
     *
     * @throws BalanceException when a rate is given, and the cluster has a throttle that it could overwrite
     */
    static Throttle takeOver(ClusterAdmin cluster, Set<String> topics, Optional<Long> bytesPerSecond)
            throws IOException {
        Throttle throttle = new Throttle(cluster, bytesPerSecond);
        cluster.ownValues(topics.stream().map(ConfigResource::topic).toList(), LISTS)
                .forEach((topic, values) -> {
                    Set<String> entries =
                            new TreeSet<>(List.of(String.join(",", values).split(",", -1)));
                    if (entries.contains(MARK)) {
                        throttle.lists.put(topic, entries);
                    } else {
                        throttle.protect(topic, LISTS);
                    }
                });
        List<ConfigResource> own = throttle.brokers();
        for (int id : cluster.running().keySet()) {
            ConfigResource broker = ConfigResource.broker(id);
            if (!own.contains(broker)
                    && !cluster.ownValues(List.of(broker), RATES).isEmpty()) {
                throttle.protect(broker, RATES);
            }
        }
        return throttle;
    }

    private void protect(ConfigResource foreign, List<String> keys) {
        if (bytesPerSecond.isPresent()) {
            throw new BalanceException(
                    ClusterAdmin.label(foreign) + " has a throttle already; leave out --throttle, or delete its "
                            + String.join(" and ", keys) + " by 'ottla configs'");
        }
    }

    /** Limits the copies of these moves. Without a rate, it lifts the limit of an earlier command. */
    void cover(List<Move> moves) throws IOException {
        if (bytesPerSecond.isEmpty()) {
            remove();
            return;
        }
        List<Move> copies =
                moves.stream().filter(move -> !move.added().isEmpty()).toList();
        for (var ofTopic : ClusterAdmin.byTopic(copies).entrySet()) {
            ConfigResource topic = ConfigResource.topic(ofTopic.getKey());
            Set<String> receivers = entries(ofTopic.getValue(), Move::added);
            // Any replica may come to lead.
            Set<String> senders = lists.computeIfAbsent(topic, unused -> new TreeSet<>());
            senders.addAll(entries(ofTopic.getValue(), Move::from));
            senders.addAll(receivers);
            cluster.configure(topic, List.of(SENDERS), Optional.of(String.join(",", senders)));
            cluster.configure(topic, List.of(RECEIVERS), Optional.of(String.join(",", receivers)));
        }
        for (ConfigResource broker : brokers()) {
            cluster.configure(broker, RATES, bytesPerSecond.map(String::valueOf));
        }
    }

    private static Set<String> entries(List<Move> moves, Function<Move, List<Integer>> brokers) {
        Set<String> entries = new TreeSet<>(Set.of(MARK));
        moves.forEach(move ->
                brokers.apply(move).forEach(id -> entries.add(move.partition().partition() + ":" + id)));
        return entries;
    }

    void remove() throws IOException {
        for (ConfigResource broker : brokers()) {
            cluster.configure(broker, RATES, Optional.empty());
        }
        for (ConfigResource topic : lists.keySet()) {
            cluster.configure(topic, LISTS, Optional.empty());
        }
        lists.clear();
    }

    /** The running brokers that the lists name. */
    private List<ConfigResource> brokers() {
        return cluster.running().keySet().stream()
                .filter(id -> lists.values().stream().flatMap(Set::stream).anyMatch(entry -> entry.endsWith(":" + id)))
                .map(ConfigResource::broker)
                .toList();
    }
}
