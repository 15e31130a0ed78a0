package io.ottla.broker.backup.save;

import io.ottla.broker.backup.format.SavedGroup;
import io.ottla.broker.backup.format.TopicFacts;
import io.ottla.broker.backup.job.Leaders;
import io.ottla.broker.observe.status.Words;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the settings of all groups, and their offsets in the saved topics. For one attempt. */
final class GroupSurvey {
    private static final List<String> TOPIC_OF_GROUPS = List.of("__consumer_offsets");

    private final BrokerCalls brokers;
    private final Map<String, TopicFacts> topics = new HashMap<>();
    private final Map<Uuid, String> names = new HashMap<>();
    private final Map<String, SavedGroup> groups = new TreeMap<>();

    GroupSurvey(BrokerCalls brokers, List<TopicFacts> saved) {
        this.brokers = brokers;
        for (TopicFacts topic : saved) {
            topics.put(topic.name(), topic);
            names.put(topic.id(), topic.name());
        }
    }

    /** A group that changes its coordinator may be in no broker's list. So all must agree on the leaders throughout. */
    List<SavedGroup> read() throws IOException {
        MetadataResponse metadata = Topics.named(brokers, TOPIC_OF_GROUPS);
        Map<Integer, Leaders.Leader> coordinators = coordinatorsIn(metadata);
        if (coordinators.values().stream().anyMatch(leader -> leader.brokerId() < 0)) {
            throw new IOException("some groups have no coordinator");
        }
        // The user may lack the right to see the topic.
        Stream<Integer> asked = coordinators.isEmpty()
                ? metadata.brokers().stream().map(broker -> broker.nodeId())
                : coordinators.values().stream().map(Leaders.Leader::brokerId);
        for (int brokerId : asked.distinct().toList()) {
            checkServes(brokerId, coordinators);
            readOffsetsAt(brokerId);
            checkServes(brokerId, coordinators);
        }
        readSettings();
        return groups.values().stream()
                .filter(group -> !group.offsets().isEmpty() || !group.settings().isEmpty())
                .toList();
    }

    private static Map<Integer, Leaders.Leader> coordinatorsIn(MetadataResponse metadata) {
        Map<Integer, Leaders.Leader> leaders = new TreeMap<>();
        Topics.partitions(metadata)
                .forEach((name, each) ->
                        leaders.put(name.partition(), new Leaders.Leader(each.leaderId(), each.leaderEpoch())));
        return leaders;
    }

    private void checkServes(int brokerId, Map<Integer, Leaders.Leader> coordinators) throws IOException {
        if (!coordinatorsIn(Topics.named(brokers.preferring(brokerId), TOPIC_OF_GROUPS))
                .equals(coordinators)) {
            throw new IOException("groups change their coordinators");
        }
        // A list also leaves out a partition whose log is not open yet. Only the question for one of its groups fails.
        List<Groups.Listed> probes = coordinators.keySet().stream()
                .filter(partition -> coordinators.get(partition).brokerId() == brokerId)
                .map(partition -> new Groups.Listed(idIn(partition, coordinators.size()), "", ""))
                .toList();
        for (var reply : GroupOffsets.ofAll(brokers, brokerId, probes).entrySet()) {
            if (reply.getValue().error().isRetriable() && !isPlacedElsewhere(reply.getKey(), brokerId)) {
                throw new IOException("broker " + brokerId + " has not loaded its groups");
            }
        }
    }

    /** Returns an id that Kafka keeps in this partition. */
    private static String idIn(int partition, int partitions) {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> number + "-" + BackupMark.GROUP)
                .filter(id -> id.hashCode() >= 0 && id.hashCode() % partitions == partition)
                .findFirst()
                .orElseThrow();
    }

    /** Other products place groups by other rules. */
    private boolean isPlacedElsewhere(String groupId, int brokerId) throws IOException {
        Reply<Integer> found = Groups.coordinatorOf(brokers.preferring(brokerId), groupId);
        return found.isOk() && found.value() != brokerId;
    }

    private void readOffsetsAt(int coordinator) throws IOException {
        List<Groups.Listed> listed =
                LastingException.check("list the groups of broker " + coordinator, Groups.list(brokers, coordinator))
                        .stream()
                        .filter(group -> !group.id().equals(BackupMark.GROUP))
                        .toList();
        var replies = GroupOffsets.ofAll(brokers, coordinator, listed);
        for (Groups.Listed group : listed) {
            Reply<List<GroupOffsets.Row>> reply = replies.get(group.id());
            if (reply != null && reply.error() != ErrorCode.GROUP_ID_NOT_FOUND) {
                groups.put(
                        group.id(),
                        new SavedGroup(group.id(), group.isShare(), offsetsIn(reply, group.id()), Map.of()));
            }
        }
    }

    private List<GroupOffsets.Offset> offsetsIn(Reply<List<GroupOffsets.Row>> reply, String groupId)
            throws IOException {
        String action = "read the offsets of the group " + Words.name(groupId);
        List<GroupOffsets.Offset> offsets = new ArrayList<>();
        for (GroupOffsets.Row row : LastingException.check(action, reply)) {
            GroupOffsets.Offset offset = row.offset();
            Optional<TopicPartition> name = offset.named(names::get).filter(each -> topics.containsKey(each.topic()));
            if (name.isPresent()) {
                LastingException.check(action, row.outcome());
                offsets.add(new GroupOffsets.Offset(
                        name.get(), topics.get(name.get().topic()).id(), offset.next(), offset.metadata()));
            }
        }
        offsets.removeIf(offset -> offset.next() < 0);
        return offsets;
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
