package io.ottla.broker.console;

import io.ottla.broker.data.share.HoldUp;
import io.ottla.broker.data.share.QueueFigures;
import io.ottla.broker.data.share.ShareTarget;
import io.ottla.broker.status.lag.Position;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Renders what this broker has counted for a share group. Only the leader of a partition knows its deliveries. */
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

    /** Sums up the group's partitions, as far as the brokers have named them to the viewer. */
    static JsonObject of(Snapshot snapshot, Snapshot.Group group, int brokerId, List<QueueFigures> all) {
        Map<ShareTarget, Integer> leaders = new HashMap<>();
        for (Position position : group.positions()) {
            TopicPartition name = position.partition();
            Snapshot.Topic topic = snapshot.topics().get(name.topic());
            leaders.put(
                    new ShareTarget(topic.id(), name),
                    topic.partitions().get(name.partition()).leader());
        }
        List<QueueFigures> seen = all.stream()
                .filter(one -> one.groupId().equals(group.name()) && leaders.containsKey(one.partition()))
                .toList();
        List<QueueFigures.Open> open =
                seen.stream().flatMap(one -> one.open().stream()).toList();
        var counts =
                seen.stream().map(QueueFigures::counts).reduce(QueueFigures.Counts.NONE, QueueFigures.Counts::plus);
        List<Integer> others = leaders.values().stream()
                .filter(leader -> leader >= 0 && leader != brokerId)
                .distinct()
                .sorted()
                .toList();
        return new JsonObject()
                .put("broker", brokerId)
                .put("partitionCount", Collections.frequency(leaders.values(), brokerId))
                .putNumbers("otherLeaders", others)
                .put(
                        "inFlight",
                        open.stream().mapToLong(QueueFigures.Open::inFlight).sum())
                .put(
                        "awaitingRetry",
                        open.stream()
                                .mapToLong(QueueFigures.Open::awaitingRetry)
                                .sum())
                .put("accepted", counts.accepted())
                .put("retries", counts.retried())
                .put("rejected", counts.rejected())
                .put("deadLetters", counts.deadLetters())
                .put(
                        "awaitingLetter",
                        open.stream()
                                .mapToLong(QueueFigures.Open::awaitingLetter)
                                .sum());
    }
}
