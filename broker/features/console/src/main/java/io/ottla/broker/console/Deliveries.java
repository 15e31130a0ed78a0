package io.ottla.broker.console;

import io.ottla.broker.data.share.HoldUp;
import io.ottla.broker.data.share.QueueFigures;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.lag.Position;
import io.ottla.broker.status.lag.QueueSums;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Renders what the leaders have counted for a share group. */
final class Deliveries {
    private static final int HOLD_UPS_MAX = 20;

    private Deliveries() {}

    /** Adds the keys that hold up the group's partitions. A key is null unless the viewer may read its topic. */
    static JsonObject withHoldUps(
            JsonObject deliveries, Snapshot.Group group, List<HoldUp> all, Predicate<String> readsTopic) {
        Set<TopicPartition> seen =
                group.positions().stream().map(Position::partition).collect(Collectors.toSet());
        List<HoldUp> shown = all.stream()
                .filter(one -> seen.contains(one.partition()))
                .sorted(Comparator.comparing(HoldUp::partition))
                .limit(HOLD_UPS_MAX)
                .toList();
        Set<String> readable = shown.stream()
                .map(one -> one.partition().topic())
                .distinct()
                .filter(readsTopic)
                .collect(Collectors.toSet());
        return deliveries.put(
                "holdUps",
                shown,
                one -> new JsonObject()
                        .put("topic", one.partition().topic())
                        .put("partition", one.partition().partition())
                        .put("offset", one.backlog().offset())
                        .put("records", one.backlog().records())
                        .put(
                                "key",
                                readable.contains(one.partition().topic())
                                        ? one.backlog().key().text()
                                        : null));
    }

    /**
     * Sums up the counts of the group's leaders, in the topics that the viewer may see.
     *
     * @param own the figures of the console's broker
     */
    static JsonObject of(Snapshot snapshot, Snapshot.Group group, ClusterClient client, List<QueueFigures> own)
            throws IOException {
        int brokerId = client.home().brokerId();
        Set<Uuid> topics = new HashSet<>();
        List<Integer> leaders = new ArrayList<>();
        for (Position position : group.positions()) {
            Snapshot.Topic topic = snapshot.topics().get(position.partition().topic());
            topics.add(topic.id());
            leaders.add(topic.partitions().get(position.partition().partition()).leader());
        }
        SortedSet<Integer> others = new TreeSet<>(leaders);
        others.removeIf(id -> id < 0 || id == brokerId);
        QueueSums sums = QueueSums.of(own, group.name(), topics::contains);
        List<Integer> asked = others.stream()
                .filter(id -> !snapshot.unreachable().containsKey(id))
                .toList();
        if (!asked.isEmpty()) {
            Topics.none(client);
        }
        var answers = client.visitEach(asked, id -> QueueSums.ask(client.preferring(id), group.name()))
                .answers();
        for (var answer : answers.entrySet()) {
            if (answer.getValue().isPresent()) {
                sums = sums.plus(answer.getValue().get());
                others.remove(answer.getKey());
            }
        }
        return new JsonObject()
                .put("broker", brokerId)
                .put(
                        "partitionCount",
                        leaders.stream()
                                .filter(id -> id >= 0 && !others.contains(id))
                                .count())
                .putNumbers("otherLeaders", others)
                .put("inFlight", sums.inFlight())
                .put("awaitingRetry", sums.awaitingRetry())
                .put("accepted", sums.accepted())
                .put("retries", sums.retries())
                .put("rejected", sums.rejected())
                .put("deadLetters", sums.deadLetters())
                .put("awaitingLetter", sums.awaitingLetter());
    }
}
