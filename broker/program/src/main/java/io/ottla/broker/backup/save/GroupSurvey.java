package io.ottla.broker.backup.save;

import io.ottla.broker.backup.format.SavedGroup;
import io.ottla.broker.backup.format.TopicFacts;
import io.ottla.broker.observe.status.Words;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.transfer.GroupReader;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the settings of all groups, and their offsets in the saved topics. For one attempt. */
final class GroupSurvey {

    private final BrokerCalls brokers;
    private final Map<String, TopicFacts> topics = new HashMap<>();
    private final Map<Uuid, String> names = new HashMap<>();
    private final Map<String, SavedGroup> groups = new TreeMap<>();

    /** Many groups read the same partition, and share its name in the heap. */
    private final Map<TopicPartition, TopicPartition> partitions = new HashMap<>();

    /** The failure of each listed group that no broker has told. */
    private final Map<String, IOException> unread = new TreeMap<>();

    private boolean hasWholeList;
    private boolean hasSettings;

    GroupSurvey(BrokerCalls brokers, List<TopicFacts> saved) {
        this.brokers = brokers;
        for (TopicFacts topic : saved) {
            topics.put(topic.name(), topic);
            names.put(topic.id(), topic.name());
        }
    }

    /** Reads as much as it can, and then fails unless that was all. */
    List<SavedGroup> read() throws IOException {
        new GroupReader(brokers, id -> !id.equals(BackupMark.GROUP), this::take).readAll();
        hasWholeList = true;
        // Kafka may go on listing a group at a former coordinator.
        unread.keySet().removeAll(groups.keySet());
        readSettings();
        hasSettings = true;
        if (!unread.isEmpty()) {
            // A failure that may pass goes first, and earns another attempt.
            throw Collections.min(unread.values(), Comparator.comparing(LastingException.class::isInstance));
        }
        return completedBy(List.of());
    }

    /** Returns the groups that were read. Offsets and settings that could not be read are the earlier ones. */
    List<SavedGroup> completedBy(List<SavedGroup> earlier) {
        Map<String, SavedGroup> all = new TreeMap<>(groups);
        for (SavedGroup old : earlier) {
            SavedGroup fresh = groups.getOrDefault(old.id(), new SavedGroup(old.id(), false, List.of(), Map.of()));
            boolean isUnread = hasWholeList ? unread.containsKey(old.id()) : !groups.containsKey(old.id());
            SavedGroup placed = isUnread ? old : fresh;
            SavedGroup configured =
                    (hasSettings && !isUnread) || !fresh.settings().isEmpty() ? fresh : old;
            all.put(old.id(), new SavedGroup(old.id(), placed.isShare(), placed.offsets(), configured.settings()));
        }
        return all.values().stream()
                .filter(group -> !group.offsets().isEmpty() || !group.settings().isEmpty())
                .toList();
    }

    private void take(Reply<GroupReader.Group> reply) {
        try {
            add(reply);
        } catch (IOException failure) {
            unread.put(reply.value().listed().id(), failure);
        }
    }

    private void add(Reply<GroupReader.Group> reply) throws IOException {
        Groups.Listed group = reply.value().listed();
        String action = "read the offsets of the group " + Words.name(group.id());
        List<GroupOffsets.Offset> offsets = new ArrayList<>();
        for (GroupOffsets.Row row : LastingException.check(action, reply).rows()) {
            GroupOffsets.Offset offset = row.offset();
            Optional<TopicPartition> name = offset.named(names::get).filter(each -> topics.containsKey(each.topic()));
            if (name.isPresent()) {
                LastingException.check(action, row.outcome());
                offsets.add(new GroupOffsets.Offset(
                        partitions.computeIfAbsent(name.get(), first -> first),
                        topics.get(name.get().topic()).id(),
                        offset.next(),
                        "".equals(offset.metadata()) ? "" : offset.metadata()));
            }
        }
        offsets.removeIf(offset -> offset.next() < 0);
        groups.put(group.id(), new SavedGroup(group.id(), group.isShare(), offsets, Map.of()));
    }

    private void readSettings() throws IOException {
        var resources = configuredIds().stream().map(id -> new ConfigResource(ConfigResource.Type.GROUP, id));
        for (Reply<Configs.Described> reply : Configs.describe(brokers, resources.toList(), null)) {
            String id = reply.value().resource().name();
            Configs.Described described =
                    LastingException.check("read the settings of the group " + Words.name(id), reply);
            SavedGroup group = groups.getOrDefault(id, new SavedGroup(id, false, List.of(), Map.of()));
            groups.put(id, new SavedGroup(id, group.isShare(), group.offsets(), described.values(described::isOwn)));
        }
    }

    /** Without the list, only share groups are asked. Their settings decide which records they get. */
    private List<String> configuredIds() throws IOException {
        return Offers.of(brokers)
                .ask(ApiKey.LIST_CONFIG_RESOURCES, 1, Configs::configuredGroups)
                .orElseGet(() -> groups.values().stream()
                        .filter(SavedGroup::isShare)
                        .map(SavedGroup::id)
                        .toList());
    }
}
