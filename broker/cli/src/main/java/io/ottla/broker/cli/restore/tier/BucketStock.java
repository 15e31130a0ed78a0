package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.NeededTopics;
import io.ottla.broker.mirror.transfer.stock.ReadingGroup;
import io.ottla.broker.mirror.transfer.stock.TargetStock;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.SavedOffset;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares what applications need with what the bucket brings, and what the cluster has and allows.
 *
 * @param ids of all topics in the bucket
 */
record BucketStock(List<StoredTopic> chosen, Map<String, Uuid> ids, Map<SavedOffset.Group, List<SavedOffset>> offsets) {
    TargetStock take(BrokerCalls brokers, long nowMs) throws IOException {
        TargetStock stock = new TargetStock(brokers);
        Map<String, Uuid> tiered = new TreeMap<>();
        chosen.stream().filter(StoredTopic::isTiered).forEach(topic -> tiered.put(topic.name(), topic.id()));
        List<TargetStock.Group> groups = new ArrayList<>();
        List<ReadingGroup> readers = new ArrayList<>();
        offsets.forEach((group, saved) -> {
            var own = saved.stream().map(BucketSource::offsetOf).toList();
            List<TopicPartition> partitions = own.stream()
                    .filter(offset -> offset.topicId()
                            .equals(tiered.get(offset.partition().topic())))
                    .map(GroupOffsets.Offset::partition)
                    .toList();
            groups.add(new TargetStock.Group(group.id(), group.isShare(), partitions, false));
            readers.add(ReadingGroup.of(group.id(), own, tiered.keySet()));
        });
        stock.checkRights(List.of(), tiered.keySet(), List.of());
        stock.checkGroups(groups, stock::has);
        addNeeded(stock, tiered.keySet(), readers);
        chosen.stream()
                .filter(topic -> topic.lastDueMs() > nowMs && !stock.has(topic.name()))
                .forEach(topic -> stock.add(dueEarly(topic), true));
        return stock;
    }

    /** A broker holds back only the records on its own disk. */
    private static Gap dueEarly(StoredTopic topic) {
        return Gap.Kind.DELAYED.gap(
                topic.name(),
                List.of(topic.name()),
                "the delayed records of " + topic.name() + " would be due at once",
                "Restore such a topic from a backup, or once its records are due: at "
                        + Instant.ofEpochMilli(topic.lastDueMs()) + ".");
    }

    /** Even an empty {@code _schemas} is needed: its era keeps the registry from giving the old ids again. */
    private void addNeeded(TargetStock stock, Set<String> tiered, List<ReadingGroup> readers) throws IOException {
        Set<String> names = chosen.stream().map(StoredTopic::name).collect(Collectors.toSet());
        List<String> left =
                ids.keySet().stream().filter(name -> !tiered.contains(name)).toList();
        boolean createsSome = !tiered.stream().allMatch(stock::has);
        Map<String, NeededTopics.Need> needs = NeededTopics.among(left, tiered, readers, Map.of());
        for (NeededTopics.Need need : needs.values()) {
            if (!names.contains(need.topic())) {
                stock.checkNeeded(
                        need.gap(
                                "is not restored",
                                "If a backup has such a topic, restore it from there first. Otherwise add it to --topic."),
                        ids.get(need.topic()),
                        createsSome && need.topic().equals(SchemaTopic.NAME) && stock.mayHaveRegistry());
            }
        }
        chosen.stream()
                .filter(topic -> !topic.isTiered() && !stock.has(topic.name()))
                .map(StoredTopic::name)
                .forEach(name ->
                        stock.add(emptied(name, Optional.ofNullable(needs.get(name))), !name.equals(SchemaTopic.NAME)));
    }

    /** Readers would take an empty topic for the whole, and a backup's restore would find its name taken. */
    private static Gap emptied(String topic, Optional<NeededTopics.Need> need) {
        String advice = "Only a backup or a mirror has the records of such a topic. Restore it from there first.";
        return need.map(known -> known.gap("comes back empty", advice))
                .orElseGet(() ->
                        Gap.Kind.TOPIC.gap(topic, List.of(topic), "the topic " + topic + " comes back empty", advice));
    }
}
