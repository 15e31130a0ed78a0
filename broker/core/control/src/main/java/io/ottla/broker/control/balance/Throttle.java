package io.ottla.broker.control.balance;

import io.ottla.broker.peer.client.Configs.Edit;
import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.Move;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The limit on the copies under way: lists of replicas on each topic, and rates on each broker in these lists.
 *
 * <p>Each topic and each broker gets a mark in the same change. So a later command finds all that a killed one has
 * left, and tells it from an operator's own throttle.
 */
public final class Throttle {
    private static final String SENDERS = "leader.replication.throttled.replicas";
    private static final String RECEIVERS = "follower.replication.throttled.replicas";
    /** A replica on a broker that does not exist. Topics accept no unknown keys, while brokers do. */
    private static final String TOPIC_MARK = "0:" + Integer.MAX_VALUE;

    private static final String BROKER_MARK = "ottla.balance.throttled";
    private static final List<String> TOPIC_KEYS = List.of(SENDERS, RECEIVERS);
    private static final List<String> BROKER_KEYS =
            List.of("leader.replication.throttled.rate", "follower.replication.throttled.rate", BROKER_MARK);

    private final ClusterAdmin cluster;
    private final Optional<Long> bytesPerSecond;
    private final Set<ConfigResource> marked = new TreeSet<>();
    /** The brokers that have got this rate. */
    private final Set<ConfigResource> rated = new TreeSet<>();

    public Throttle(ClusterAdmin cluster, Optional<Long> bytesPerSecond) {
        this.cluster = cluster;
        this.bytesPerSecond = bytesPerSecond;
    }

    static boolean isMarked(Map<String, String> configs) {
        return configs.containsKey(BROKER_MARK)
                || configs.getOrDefault(SENDERS, "").contains(TOPIC_MARK);
    }

    /**
     * Finds the marks on these topics and on the running brokers.
     *
     * @throws BalanceException when a rate is given, and there is a throttle without a mark, which it could overwrite
     */
    public void takeOver(Set<String> topics) throws IOException {
        takeOver(
                topics,
                cluster.running().keySet().stream().map(ConfigResource::broker).toList());
    }

    private void takeOver(Set<String> topics, List<ConfigResource> brokers) throws IOException {
        var found = cluster.ownValues(topics.stream().map(ConfigResource::topic).toList(), TOPIC_KEYS);
        for (ConfigResource broker : brokers) {
            found.putAll(cluster.ownValues(List.of(broker), BROKER_KEYS));
        }
        found.forEach((resource, values) -> {
            if (isMarked(values)) {
                marked.add(resource);
            } else if (bytesPerSecond.isPresent()) {
                throw new BalanceException(ClusterAdmin.label(resource) + " has a throttle already; delete its "
                        + String.join(" and ", values.keySet())
                        + " by 'ottla configs', or move replicas without --throttle");
            }
        });
    }

    /** True if there are marks that {@link #remove} would remove. */
    public boolean isSet() {
        return !marked.isEmpty();
    }

    /** Limits the copies of these moves, if a rate is given. */
    public void cover(List<Move> moves) throws IOException {
        List<Move> copies = limited(moves);
        if (copies.isEmpty()) {
            return;
        }
        Map<String, List<Move>> byTopic = ClusterAdmin.byTopic(copies);
        List<ConfigResource> unrated =
                brokersOf(copies).stream().filter(id -> !rated.contains(id)).toList();
        takeOver(byTopic.keySet(), unrated);
        coverTopics(byTopic);
        for (ConfigResource broker : unrated) {
            coverBroker(broker);
        }
    }

    /**
     * Takes ended moves off the lists, so that these stay short and limit no replica that falls behind later.
     *
     * @param moving all reassignments in progress, since those of other commands may rely on the same lists
     */
    public void release(List<Move> ended, List<Move> moving) throws IOException {
        Set<String> busy = ClusterAdmin.byTopic(moving).keySet();
        Map<ConfigResource, List<AlterableConfig>> shortened = new TreeMap<>();
        List<ConfigResource> idle = new ArrayList<>();
        ClusterAdmin.byTopic(limited(ended)).forEach((topic, copies) -> {
            if (busy.contains(topic)) {
                shortened.put(
                        ConfigResource.topic(topic),
                        List.of(
                                Edit.SUBTRACT.of(SENDERS, entries(copies, Move::involved)),
                                Edit.SUBTRACT.of(RECEIVERS, entries(copies, Move::added))));
            } else {
                idle.add(ConfigResource.topic(topic));
            }
        });
        cluster.configure(shortened, changed -> {});
        unmark(idle, TOPIC_KEYS);
    }

    /**
     * Sets again what is missing of {@link #cover}. Settings have no locks, so a command that has just seen no moves
     * may remove the throttle of those that begin. Leaves the rate of a later command, and an operator's own lists.
     */
    public void restore(List<Move> moves) throws IOException {
        List<Move> copies = limited(moves);
        Map<String, List<Move>> byTopic = ClusterAdmin.byTopic(copies);
        var lists = cluster.ownValues(
                byTopic.keySet().stream().map(ConfigResource::topic).toList(), TOPIC_KEYS);
        Map<String, List<Move>> uncovered = new TreeMap<>();
        for (var topic : byTopic.entrySet()) {
            Map<String, String> values = lists.getOrDefault(ConfigResource.topic(topic.getKey()), Map.of());
            if (values.isEmpty() || (isMarked(values) && !listsReceivers(values, topic.getValue()))) {
                uncovered.put(topic.getKey(), topic.getValue());
            }
        }
        coverTopics(uncovered);
        for (ConfigResource broker : brokersOf(copies)) {
            if (cluster.ownValues(List.of(broker), BROKER_KEYS).isEmpty()) {
                coverBroker(broker);
            }
        }
    }

    private static boolean listsReceivers(Map<String, String> values, List<Move> copies) {
        return List.of(values.getOrDefault(RECEIVERS, "").split(",", -1))
                .containsAll(List.of(entries(copies, Move::added).split(",", -1)));
    }

    /** The moves that copy something; none without a rate. */
    private List<Move> limited(List<Move> moves) {
        return moves.stream()
                .filter(move -> bytesPerSecond.isPresent() && !move.added().isEmpty())
                .toList();
    }

    private List<ConfigResource> brokersOf(List<Move> copies) {
        return copies.stream()
                .flatMap(move -> move.involved().stream())
                .distinct()
                .sorted()
                .filter(cluster.running()::containsKey)
                .map(ConfigResource::broker)
                .toList();
    }

    private void coverTopics(Map<String, List<Move>> copiesByTopic) throws IOException {
        Map<ConfigResource, List<AlterableConfig>> changes = new TreeMap<>();
        // Any replica may come to lead. Appending keeps the entries of another command.
        copiesByTopic.forEach((topic, copies) -> changes.put(
                ConfigResource.topic(topic),
                List.of(
                        Edit.APPEND.of(SENDERS, TOPIC_MARK + "," + entries(copies, Move::involved)),
                        Edit.APPEND.of(RECEIVERS, entries(copies, Move::added)))));
        cluster.configure(changes, marked::add);
    }

    private void coverBroker(ConfigResource broker) throws IOException {
        String rate = bytesPerSecond.orElseThrow().toString();
        cluster.configure(
                broker, BROKER_KEYS.stream().map(key -> Edit.SET.of(key, rate)).toList());
        marked.add(broker);
        rated.add(broker);
    }

    /** @param resources topics, or a single broker */
    private void unmark(List<ConfigResource> resources, List<String> keys) throws IOException {
        List<AlterableConfig> deletions =
                keys.stream().map(key -> Edit.DELETE.of(key, null)).toList();
        Map<ConfigResource, List<AlterableConfig>> changes = new TreeMap<>();
        resources.forEach(resource -> changes.put(resource, deletions));
        cluster.configure(changes, resource -> {
            marked.remove(resource);
            rated.remove(resource);
        });
    }

    private static String entries(List<Move> moves, Function<Move, List<Integer>> brokers) {
        return moves.stream()
                .flatMap(move ->
                        brokers.apply(move).stream().map(id -> move.partition().partition() + ":" + id))
                .collect(Collectors.joining(","));
    }

    /** A broker that is down keeps its rates until a later call. Without the lists, they limit nothing. */
    public void remove() throws IOException {
        Map<Boolean, List<ConfigResource>> byIsTopic =
                marked.stream().collect(Collectors.partitioningBy(each -> each.type() == ConfigResource.Type.TOPIC));
        unmark(byIsTopic.get(true), TOPIC_KEYS);
        for (ConfigResource broker : byIsTopic.get(false)) {
            if (cluster.running().containsKey(Integer.valueOf(broker.name()))) {
                unmark(List.of(broker), BROKER_KEYS);
            }
        }
    }
}
