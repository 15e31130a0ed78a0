package io.ottla.broker.console;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.status.lag.Obstacles;
import io.ottla.broker.status.lag.Position;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Renders the data for the web console's pages as JSON. Sizes are in bytes, and times in milliseconds. Null stands for
 * what the viewer may not know. The field {@code refused} then has Kafka's reason.
 */
final class Pages {
    private static final int ROWS = 100;
    private static final int ROWS_MAX = 1_000;
    private static final int READERS_MAX = 5;
    private static final int STUCK_GROUPS_MAX = 10;
    private static final int OBSTACLES_MAX = 5;

    private Pages() {}

    /** Commands reach the console's listener. With TLS or logins, they need the user's own client settings. */
    private static CommandLines commandsFor(ClusterClient.Home home, Snapshot snapshot) {
        List<String> words = new ArrayList<>();
        snapshot.addressOf(home.brokerId())
                .ifPresent(own -> words.addAll(List.of("--bootstrap-server", own.toString())));
        if (home.tls().isPresent() || home.visitor().isPresent()) {
            words.addAll(List.of("--command-config", "FILE"));
        }
        return new CommandLines(words);
    }

    /** The start page: the most urgent problem of the cluster, if any, and this broker's findings, traffic and errors. */
    static JsonObject now(View view, List<Condition> conditions, Findings findings, ClusterClient.Home home) {
        Snapshot snapshot = view.snapshot();
        CommandLines commands = commandsFor(home, snapshot);
        JsonObject json = conditions
                .getFirst()
                .toJson(commands)
                .put("time", snapshot.takenAtMs())
                .put("broker", home.brokerId())
                .put("cluster", snapshot.clusterId())
                .put("others", conditions.subList(1, conditions.size()), other -> other.toJson(commands))
                .put("findings", findings.toJson())
                .put(
                        "stuckGroups",
                        snapshot.stuckGroups().stream().limit(STUCK_GROUPS_MAX).toList(),
                        group -> group(group, snapshot.sight()))
                .put(
                        "recordsPerS",
                        snapshot.topics().values().stream()
                                .mapToDouble(Snapshot.Topic::recordsPerS)
                                .sum());
        if (!snapshot.sight().hasCluster()) {
            return putRefused(json, snapshot)
                    .putNull("traffic")
                    .putNull("folders")
                    .putNull("errors")
                    .putNull("steps");
        }
        Map<Boolean, List<Traffic.Errors>> answers =
                view.errors().stream().collect(Collectors.partitioningBy(UsualSteps::include));
        return json.put(
                        "traffic",
                        view.traffic(),
                        point -> new JsonObject()
                                .put("time", point.atMs())
                                .put("inBytesPerS", point.inBytesPerS())
                                .put("outBytesPerS", point.outBytesPerS()))
                .put("folders", snapshot.folders(), Pages::folder)
                .put("errors", answers.get(false), Pages::errors)
                .put("steps", answers.get(true), Pages::errors);
    }

    private static JsonObject errors(Traffic.Errors error) {
        return new JsonObject()
                .put("api", error.api())
                .put("error", error.error())
                .put("total", error.total())
                .put("recent", error.recent());
    }

    private static JsonObject putRefused(JsonObject json, Snapshot snapshot) {
        return json.put("refused", snapshot.sight().refused());
    }

    private static JsonObject putGroupsMissing(JsonObject json, Snapshot snapshot) {
        return snapshot.groupsMissing().isEmpty() ? json : json.put("groupsMissing", snapshot.groupsMissing());
    }

    private static JsonObject folder(Snapshot.Folder folder) {
        return new JsonObject()
                .put("broker", folder.brokerId())
                .put("path", folder.path())
                .put("totalBytes", folder.totalBytes())
                .put("usableBytes", folder.usableBytes())
                .put("error", folder.error());
    }

    /** The topics, sorted by traffic, size or name. Internal topics are left out unless the query asks for them. */
    static JsonObject topics(View view, Query query, Predicate<String> isTiered) throws Refusal {
        Snapshot snapshot = view.snapshot();
        String find = query.text("find").toLowerCase(Locale.ROOT);
        boolean withInternal = query.flag("internal");
        List<Snapshot.Topic> found = snapshot.topics().values().stream()
                .filter(topic -> withInternal || !topic.isInternal())
                .filter(topic -> topic.name().toLowerCase(Locale.ROOT).contains(find))
                .sorted(order(query.text("sort")))
                .toList();
        int rows = Math.min(found.size(), query.number("limit", ROWS, ROWS_MAX));
        Map<String, Leading<Reader>> readers = readers(snapshot, found.subList(0, rows));
        boolean areAllKnown = snapshot.hasReaders();
        return putGroupsMissing(new JsonObject(), snapshot)
                .put("time", snapshot.takenAtMs())
                .put("found", found.size())
                .put(
                        "topics",
                        found.subList(0, rows),
                        topic -> putReaders(topic(topic), readers.get(topic.name()), areAllKnown)
                                .put("tiered", isTiered.test(topic.name())));
    }

    private static Comparator<Snapshot.Topic> order(String sort) throws Refusal {
        Comparator<Snapshot.Topic> byName = Comparator.comparing(Snapshot.Topic::name);
        return switch (sort) {
            case "", "rate" ->
                Comparator.comparingInt(Pages::magnitude).reversed().thenComparing(byName);
            case "size" ->
                Comparator.comparingLong(Snapshot.Topic::sizeBytes).reversed().thenComparing(byName);
            case "name" -> byName;
            default -> throw Refusal.wrong("sort must be rate, size or name");
        };
    }

    /** Equal for topics that are about equally busy, so that rows do not change places each second. */
    private static int magnitude(Snapshot.Topic topic) {
        return Math.getExponent(topic.recordsPerS());
    }

    private static JsonObject topic(Snapshot.Topic topic) {
        return new JsonObject()
                .put("name", topic.name())
                .put("internal", topic.isInternal())
                .put("partitionCount", topic.partitions().size())
                .put("recordsPerS", topic.recordsPerS())
                .putKnown("sizeBytes", topic.sizeBytes());
    }

    /** A group that reads a topic, with its positions in that topic. */
    private record Reader(Snapshot.Group group, List<Position> positions) {}

    /** For each of these topics, the groups that have committed offsets, by their lag. */
    private static Map<String, Leading<Reader>> readers(Snapshot snapshot, List<Snapshot.Topic> topics) {
        Map<String, Leading<Reader>> readers = new HashMap<>();
        topics.forEach(topic -> readers.put(topic.name(), new Leading<>(READERS_MAX)));
        for (Snapshot.Group group : snapshot.groups().values()) {
            Map<String, List<Position>> byTopic = new HashMap<>();
            for (Position position : group.positions()) {
                if (readers.containsKey(position.partition().topic())) {
                    byTopic.computeIfAbsent(position.partition().topic(), unused -> new ArrayList<>())
                            .add(position);
                }
            }
            byTopic.forEach(
                    (topic, positions) -> readers.get(topic).add(new Reader(group, positions), knownLag(positions)));
        }
        return readers;
    }

    /** Runs for each group of the cluster, so it makes no objects. */
    private static long knownLag(List<Position> positions) {
        long lag = 0;
        for (Position position : positions) {
            lag += position.lag().orElse(0);
        }
        return lag;
    }

    private static JsonObject putReaders(JsonObject json, Leading<Reader> readers, boolean areAllKnown) {
        // Groups that the user may not see may read the topic, too.
        boolean isKnown = areAllKnown || readers.count() > 0;
        return json.put("readers", readers.rows(), Pages::reader)
                .putKnown("readerCount", isKnown ? readers.count() : -1);
    }

    private static JsonObject reader(Reader reader) {
        JsonObject json = new JsonObject()
                .put("group", reader.group().name())
                .put("state", reader.group().state());
        return putLag(json, reader.positions());
    }

    /** Adds the lag in several partitions. {@code atLeast} names the numbers that lack some of the partitions. */
    private static JsonObject putLag(JsonObject json, List<Position> positions) {
        OptionalLong lag = Position.lag(positions);
        OptionalLong lagMs = Position.lagMs(positions);
        List<String> partial = new ArrayList<>();
        if (lag.isPresent()
                && positions.stream().anyMatch(position -> position.lag().isEmpty())) {
            partial.add("lag");
        }
        if (lagMs.isPresent()
                && positions.stream().anyMatch(position -> position.lagMs().isEmpty())) {
            partial.add("lagMs");
        }
        put(put(json, "lag", lag), "lagMs", lagMs);
        return partial.isEmpty() ? json : json.putTexts("atLeast", partial);
    }

    private static JsonObject put(JsonObject json, String name, OptionalLong value) {
        return value.isPresent() ? json.put(name, value.getAsLong()) : json.putNull(name);
    }

    /** One topic with its partitions. */
    static JsonObject topic(View view, String name) throws Refusal {
        Snapshot.Topic topic = view.snapshot().topics().get(name);
        if (topic == null) {
            throw Refusal.notFound("there is no topic " + name);
        }
        Leading<Reader> readers = readers(view.snapshot(), List.of(topic)).get(name);
        return putReaders(
                        putGroupsMissing(topic(topic), view.snapshot()),
                        readers,
                        view.snapshot().hasReaders())
                .put("time", view.snapshot().takenAtMs())
                .put("id", topic.id().toString())
                .put(
                        "partitions",
                        topic.partitions(),
                        partition -> new JsonObject()
                                .put("partition", partition.index())
                                .put("leader", partition.leader())
                                .putNumbers("replicas", partition.replicas())
                                .putNumbers("inSync", partition.inSync())
                                .put("endOffset", partition.endOffset())
                                .put("recordsPerS", partition.recordsPerS())
                                .putKnown("sizeBytes", partition.sizeBytes()));
    }

    /** The groups. The group with the largest lag comes first. */
    static JsonObject groups(View view, Query query) throws Refusal {
        Snapshot snapshot = view.snapshot();
        String find = query.text("find").toLowerCase(Locale.ROOT);
        Leading<Snapshot.Group> found = new Leading<>(query.number("limit", ROWS, ROWS_MAX));
        for (Snapshot.Group group : snapshot.groups().values()) {
            if (group.name().toLowerCase(Locale.ROOT).contains(find)) {
                found.add(group, knownLag(group.positions()));
            }
        }
        return putGroupsMissing(new JsonObject(), snapshot)
                .put("time", snapshot.takenAtMs())
                .put("found", found.count())
                .put("groups", found.rows(), group -> group(group, snapshot.sight()));
    }

    private static JsonObject group(Snapshot.Group group, Snapshot.Sight sight) {
        JsonObject json = new JsonObject()
                .put("name", group.name())
                .put("type", group.type())
                .put("state", group.state())
                .putKnown(
                        "memberCount",
                        group.members() == null ? -1 : group.members().size())
                .put("lagPerS", group.lagPerS())
                .put("lastChange", group.lastChange())
                .put("obstacleCount", group.obstacles().size())
                .put(
                        "obstacles",
                        group.obstacles().stream().limit(OBSTACLES_MAX).toList(),
                        Pages::obstacle);
        if (!group.positions().isEmpty()) {
            return putLag(json, group.positions());
        }
        // The group may have committed offsets that the user may not see.
        return json.putNull("lag").putNull("lagMs").put("offsetsHidden", !sight.hasTopics() || group.members() == null);
    }

    private static JsonObject obstacle(Obstacles.Obstacle obstacle) {
        return new JsonObject()
                .put("topic", obstacle.partition().topic())
                .put("partition", obstacle.partition().partition())
                .put("offset", obstacle.offset())
                .put("losses", obstacle.losses());
    }

    /**
     * One group with its members and its committed offsets. Shows at most {@code ROWS_MAX} partitions, those with the
     * largest lag.
     */
    static JsonObject group(View view, String name) throws Refusal {
        Snapshot.Group group = view.snapshot().groups().get(name);
        if (group == null) {
            String missing = view.snapshot().groupsMissing();
            throw missing.isEmpty()
                    ? Refusal.notFound("there is no group " + name)
                    : Refusal.unavailable("the group " + name + " cannot be looked up now: " + missing);
        }
        return group(group, view.snapshot().sight())
                .put("time", view.snapshot().takenAtMs())
                .put("coordinator", group.coordinator())
                .put("positionCount", group.positions().size())
                .put("members", group.members() == null ? List.of() : group.members(), Pages::member)
                .put(
                        "positions",
                        group.positions().stream()
                                .sorted(Comparator.comparingLong((Position position) ->
                                                position.lag().orElse(0))
                                        .reversed())
                                .limit(ROWS_MAX)
                                .sorted(Comparator.comparing(Position::partition))
                                .toList(),
                        position -> {
                            JsonObject json = new JsonObject()
                                    .put("topic", position.partition().topic())
                                    .put("partition", position.partition().partition())
                                    .putKnown("committed", position.committed());
                            return put(put(json, "lag", position.lag()), "lagMs", position.lagMs());
                        });
    }

    private static JsonObject member(GroupMembers.Member member) {
        Map<String, Set<Integer>> assigned = new TreeMap<>();
        for (TopicPartition partition : member.partitions()) {
            assigned.computeIfAbsent(partition.topic(), unused -> new TreeSet<>())
                    .add(partition.partition());
        }
        return new JsonObject()
                .put("id", member.id())
                .put("client", member.clientId())
                .put("host", member.host())
                .put(
                        "assigned",
                        assigned.keySet(),
                        topic -> new JsonObject().put("topic", topic).putNumbers("partitions", assigned.get(topic)));
    }

    /** The brokers and their data folders. */
    static JsonObject cluster(View view) {
        Snapshot snapshot = view.snapshot();
        Map<Integer, Snapshot.Load> loads = snapshot.loads();
        boolean hasTopics = snapshot.sight().hasTopics();
        JsonObject json = new JsonObject()
                .put("time", snapshot.takenAtMs())
                .put("cluster", snapshot.clusterId())
                .put("imbalance", snapshot.imbalance().orElse(null))
                .put("brokers", snapshot.brokers(), broker -> {
                    Snapshot.Load load = loads.getOrDefault(broker.id(), Snapshot.Load.NONE);
                    return new JsonObject()
                            .put("id", broker.id())
                            .put("address", broker.host() + ":" + broker.port())
                            .put("rack", broker.rack())
                            .put("problem", snapshot.unreachable().get(broker.id()))
                            .putKnown("leads", hasTopics ? load.leads() : -1)
                            .putKnown("replicas", hasTopics ? load.replicas() : -1)
                            .putKnown("behind", hasTopics ? load.behind() : -1);
                });
        return snapshot.sight().hasCluster()
                ? json.put("folders", snapshot.folders(), Pages::folder)
                : putRefused(json.putNull("folders"), snapshot);
    }
}
