package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.SavedGroup;
import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.mirror.transfer.GroupNames;
import io.ottla.broker.mirror.transfer.GroupReader;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.HiddenNames;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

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

    private final Selection selection;
    private final GroupReader reader;

    /** The groups of which the backup has offsets so far. */
    private final Set<String> formerIds;

    private final List<Gap> denials = new ArrayList<>();

    private boolean hasWholeList;
    private boolean hasSettings;

    GroupSurvey(BrokerCalls brokers, List<TopicFacts> saved, Selection selection, List<SavedGroup> former) {
        this.brokers = brokers;
        this.selection = selection;
        this.formerIds = former.stream()
                .filter(group -> !group.offsets().isEmpty())
                .map(SavedGroup::id)
                .collect(Collectors.toSet());
        Set<String> knownIds =
                new TreeSet<>(GroupNames.of(selection.groups().text()).names());
        knownIds.addAll(formerIds);
        this.reader = new GroupReader(
                brokers,
                selection::hasGroup,
                knownIds.stream().filter(selection::hasGroup).toList(),
                this::take);
        for (TopicFacts topic : saved) {
            topics.put(topic.name(), topic);
            names.put(topic.id(), topic.name());
        }
    }

    /** Reads as much as it can, and then fails unless that was all. */
    List<SavedGroup> read() throws IOException {
        reader.readAll();
        findDenials();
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

    private void findDenials() {
        List<String> hidden = reader.unlisted().forbidden().stream()
                .filter(formerIds::contains)
                .toList();
        // A user who may read the ACLs gets the list of all groups. Then these groups were deleted.
        if (!hidden.isEmpty() && !HiddenNames.aclsOf(brokers).isOk()) {
            for (String id : hidden) {
                Gap gap = Gap.Kind.DENIED_GROUP.gap(
                        id,
                        List.of(),
                        "the backup's user may no longer describe the group " + Words.name(id),
                        "Give the user Describe on the group.");
                if (!gap.isAmong(selection.accepted())) {
                    denials.add(gap);
                    unread.put(id, new LastingException(gap.sentence()));
                }
            }
        }
    }

    /** The gaps of the groups that the backup has, and that its user may no longer see. */
    List<Gap> denials() {
        return denials;
    }

    /** Returns the gaps of groups that the cluster does not show. Call this after {@link #read}. */
    List<Gap> unlisted() throws IOException {
        GroupNames named = GroupNames.of(selection.groups().text());
        List<Gap> gaps = new ArrayList<>();
        if (!named.areAll() && !topics.isEmpty() && reader.unlisted().mayExist(Topics.all(brokers))) {
            gaps.add(HiddenNames.Wording.OF_BACKUP.unlistedGroups(topics.keySet()));
        }
        List<String> unseen = named.names().stream()
                .filter(id -> selection.hasGroup(id) && !groups.containsKey(id))
                .toList();
        if (!unseen.isEmpty()) {
            gaps.add(Gap.Kind.UNMATCHED_GROUPS.gap(
                    "",
                    List.of(),
                    "--groups names " + Names.shown(unseen) + ", but the cluster shows no such group",
                    "Check the spelling, and the user's rights."));
        }
        return gaps;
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
        var resources = configuredIds().stream()
                .filter(selection::hasGroup)
                .map(id -> new ConfigResource(ConfigResource.Type.GROUP, id));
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
