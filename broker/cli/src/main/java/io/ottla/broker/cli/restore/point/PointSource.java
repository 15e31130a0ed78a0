package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.SavedGroup;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.SchemaSample;
import io.ottla.broker.cli.restore.Source;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.mirror.transfer.stock.TargetStock;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Parts;
import io.ottla.controller.image.ConfigResource;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A point of a backup, as the source of a restore. */
final class PointSource implements Source {
    /** A promotion writes a record for each partition, and those of one request become one batch. */
    private static final int RECORDS_OF_REQUEST_MAX = 5_000;

    private final BrokerCalls brokers;
    private final BackupStore store;
    private final Wish wish;
    private final Point point;
    private final Map<String, SavedTopic> chosen;
    private final PointTopics topics;
    private long sentBytes;

    /** @param chosen the topics by their new names */
    PointSource(
            BrokerCalls brokers,
            BackupStore store,
            Wish wish,
            Point point,
            Map<String, SavedTopic> chosen,
            PointTopics topics) {
        this.brokers = brokers;
        this.store = store;
        this.wish = wish;
        this.point = point;
        this.chosen = chosen;
        this.topics = topics;
    }

    long sentBytes() {
        return sentBytes;
    }

    @Override
    public TargetStock takeInventory(List<Target> begun) throws IOException, InterruptedException {
        TargetStock inventory = store.job().ask(() -> new RestoreStock(brokers, wish, point, chosen).take(begun));
        if (inventory.needsSchemas(wish.accepted()) && !usesSchemas()) {
            inventory.doWithoutSchemas();
        }
        return inventory;
    }

    private boolean usesSchemas() throws IOException, InterruptedException {
        Outline outline = point.outline();
        Set<String> known = Set.copyOf(outline.stock().schemaTopics().orElse(List.of()));
        return chosen.values().stream()
                        .map(SavedTopic::name)
                        .anyMatch(name -> known.contains(name) || name.equals(SchemaTopic.NAME))
                || !SchemaSample.topicsWithSigns(store, outline.indexes(), chosen.values())
                        .isEmpty();
    }

    @Override
    public List<Target> fill(List<Target> targets) throws IOException, InterruptedException {
        List<Target> closed = targets.stream().filter(topic -> !topic.isOpen()).toList();
        Replay replay = new Replay(store, brokers, closed, chosen, wish);
        Set<String> failed = replay.run(point.outline().indexes());
        sentBytes = replay.bytes();
        return targets.stream().filter(topic -> !failed.contains(topic.name())).toList();
    }

    /**
     * A renamed topic gets no offsets, since its groups read the other name. Only a restore of all topics also brings the
     * settings of the groups that read none of them.
     */
    @Override
    public List<Group> groups(List<Target> targets) {
        Map<String, Uuid> newIds = targets.stream()
                .filter(topic -> chosen.get(topic.name()).name().equals(topic.name()))
                .collect(Collectors.toMap(Target::name, Target::id));
        List<Group> groups = new ArrayList<>();
        for (SavedGroup group : point.groups()) {
            List<Position> positions = group.offsets().stream()
                    .flatMap(offset -> positionOf(offset, newIds).stream())
                    .toList();
            if (wish.topics().isEmpty() || !positions.isEmpty()) {
                groups.add(new Group(group.id(), group.isShare(), positions, group.settings()));
            }
        }
        return groups;
    }

    private Optional<Position> positionOf(GroupOffsets.Offset offset, Map<String, Uuid> newIds) {
        TopicPartition name = offset.partition();
        SavedTopic saved = chosen.get(name.topic());
        if (!newIds.containsKey(name.topic())
                || !saved.facts().id().equals(offset.topicId())
                || name.partition() >= saved.logs().size()) {
            return Optional.empty();
        }
        return Optional.of(new Position(
                new GroupOffsets.Offset(name, newIds.get(name.topic()), offset.next(), offset.metadata()),
                saved.logs().get(name.partition()).endOffset()));
    }

    @Override
    public void open(List<Target> targets) throws IOException, InterruptedException {
        for (List<Target> some : Parts.ofWeight(
                RECORDS_OF_REQUEST_MAX,
                targets,
                topic -> 2L + chosen.get(topic.name()).logs().size())) {
            store.job().insist(() -> promote(some));
        }
    }

    private void promote(List<Target> targets) throws IOException {
        Map<ConfigResource, List<AlterableConfig>> edits = new LinkedHashMap<>();
        for (Target topic : targets) {
            edits.put(ConfigResource.topic(topic.name()), topics.promotionOf(chosen.get(topic.name())));
        }
        for (var reply : Configs.changeAll(brokers, edits, false).entrySet()) {
            LastingException.check("open the topic " + reply.getKey().name() + " for producers", reply.getValue());
        }
    }
}
