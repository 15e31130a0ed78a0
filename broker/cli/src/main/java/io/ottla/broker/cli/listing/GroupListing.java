package io.ottla.broker.cli.listing;

import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what {@code ottla groups} shows, for groups of all types. Waits for coordinators and leaders that start or move. For use by one thread. */
public final class GroupListing {
    private static final long PATIENCE_MS = 15_000;

    private final BrokerCalls brokers;
    private final Patience patience;

    private final Map<TopicPartition, MetadataResponsePartition> partitions = new HashMap<>();
    private final Map<Uuid, String> topicNames = new HashMap<>();

    /** A group, and the broker that has listed it. */
    public record Found(Groups.Listed group, int coordinator) {}

    public GroupListing(BrokerCalls brokers, ClientClock clock) throws IOException {
        this.patience = new Patience(clock, PATIENCE_MS);
        this.brokers = brokers;
        // A wrong address or login fails here, without retries.
        Topics.none(brokers);
    }

    /** Returns the groups with these ids, or without ids all groups that the user may see, by name. */
    public Collection<Found> find(List<String> ids) throws IOException, InterruptedException {
        return patience.askBeyondTimeout(() -> listed(ids));
    }

    private Collection<Found> listed(List<String> ids) throws IOException {
        return ids.isEmpty() ? listedByAll() : named(ids);
    }

    /** Begins each attempt at a report, since leaders and coordinators move when a broker fails. */
    private void readLeaders() throws IOException {
        MetadataResponse cluster = Topics.all(brokers);
        partitions.clear();
        partitions.putAll(Topics.partitions(cluster));
        cluster.topics().forEach(topic -> topicNames.put(topic.topicId(), topic.name()));
    }

    private Collection<Found> listedByAll() throws IOException {
        MetadataResponse cluster = Topics.named(brokers, List.of("__consumer_offsets"));
        if (Topics.partitions(cluster).values().stream().anyMatch(each -> each.leaderId() < 0)) {
            throw new LastingException("some groups have no coordinator; 'ottla status' tells why");
        }
        Map<String, Found> groups = new TreeMap<>();
        for (var broker : cluster.brokers()) {
            listedBy(broker.nodeId()).forEach(found -> groups.put(found.group().id(), found));
        }
        return groups.values();
    }

    /** Asks only the coordinators of these groups, so other brokers may be away. */
    private Collection<Found> named(List<String> ids) throws IOException {
        Map<Integer, Map<String, Found>> byCoordinator = new HashMap<>();
        List<Found> groups = new ArrayList<>();
        for (String id : new TreeSet<>(ids)) {
            int coordinator = valueOf(Groups.coordinatorOf(brokers, id), id);
            if (!byCoordinator.containsKey(coordinator)) {
                Map<String, Found> listed = new HashMap<>();
                listedBy(coordinator).forEach(found -> listed.put(found.group().id(), found));
                byCoordinator.put(coordinator, listed);
            }
            groups.add(Optional.ofNullable(byCoordinator.get(coordinator).get(id))
                    .orElseThrow(() -> new LastingException(
                            "there is no group '" + id + "'; 'ottla groups list' shows the groups")));
        }
        return groups;
    }

    private Stream<Found> listedBy(int broker) throws IOException {
        return LastingException.check("list the groups of broker " + broker, Groups.list(brokers, broker)).stream()
                .map(group -> new Found(group, broker));
    }

    public JsonObject list(Collection<Found> groups) {
        return new JsonObject().put("groups", groups, GroupReport::head);
    }

    /** Returns the groups with their offsets and without their members, which takes few requests for any number. */
    public List<GroupReport> withOffsets() throws IOException, InterruptedException {
        return patience.askBeyondTimeout(() -> {
            readLeaders();
            return withOffsets(listedByAll());
        });
    }

    private List<GroupReport> withOffsets(Collection<Found> groups) throws IOException {
        Map<String, Map<TopicPartition, GroupOffsets.Row>> offsets = new HashMap<>();
        offsetsOf(groups)
                .forEach((id, reply) -> offsets.put(id, byPartition(reply.isOk() ? reply.value() : List.of())));
        return reports(groups, Map.of(), offsets);
    }

    private Map<String, Reply<List<GroupOffsets.Row>>> offsetsOf(Collection<Found> groups) throws IOException {
        Map<String, Reply<List<GroupOffsets.Row>>> offsets = new TreeMap<>();
        for (var held : byCoordinator(groups).entrySet()) {
            offsets.putAll(GroupOffsets.ofAll(brokers, held.getKey(), held.getValue()));
        }
        return offsets;
    }

    private static Map<Integer, List<Groups.Listed>> byCoordinator(Collection<Found> groups) {
        return groups.stream()
                .collect(Collectors.groupingBy(
                        Found::coordinator, Collectors.mapping(Found::group, Collectors.toList())));
    }

    private List<GroupReport> reports(
            Collection<Found> groups,
            Map<String, List<GroupMembers.Member>> members,
            Map<String, Map<TopicPartition, GroupOffsets.Row>> offsets)
            throws IOException {
        var ends = ends(offsets.values().stream()
                .flatMap(rows -> rows.keySet().stream())
                .collect(Collectors.toSet()));
        return groups.stream()
                .map(found -> GroupReport.of(
                        found,
                        members.getOrDefault(found.group().id(), List.of()),
                        offsets.getOrDefault(found.group().id(), Map.of()),
                        ends))
                .toList();
    }

    /** @param ids empty for all groups */
    public List<GroupReport> describe(List<String> ids) throws IOException, InterruptedException {
        return patience.askBeyondTimeout(() -> {
            readLeaders();
            return withMembers(listed(ids));
        });
    }

    private List<GroupReport> withMembers(Collection<Found> groups) throws IOException {
        Map<String, Map<TopicPartition, GroupOffsets.Row>> offsets = new HashMap<>();
        for (var reply : offsetsOf(groups).entrySet()) {
            offsets.put(reply.getKey(), byPartition(valueOf(reply.getValue(), reply.getKey())));
        }
        Map<String, List<GroupMembers.Member>> members = new HashMap<>();
        for (var held : byCoordinator(groups).entrySet()) {
            members.putAll(membersAt(held.getKey(), held.getValue()));
        }
        return reports(groups, members, offsets);
    }

    private Map<String, List<GroupMembers.Member>> membersAt(int coordinator, List<Groups.Listed> groups)
            throws IOException {
        var asked = new GroupMembers(brokers, coordinator, ConsumerMetadata::assignment);
        Map<String, List<String>> byType = groups.stream()
                .collect(Collectors.groupingBy(
                        Groups.Listed::type, Collectors.mapping(Groups.Listed::id, Collectors.toList())));
        Map<String, List<GroupMembers.Member>> members = new HashMap<>();
        for (var ofType : byType.entrySet()) {
            for (List<String> ids : Parts.ofAtMost(GroupOffsets.GROUPS_OF_REQUEST_MAX, ofType.getValue())) {
                for (Reply<GroupMembers.Group> reply : asked.describe(ofType.getKey(), ids)) {
                    String id = reply.value().id();
                    members.put(id, valueOf(reply, id).members());
                }
            }
        }
        return members;
    }

    private Map<TopicPartition, GroupOffsets.Row> byPartition(List<GroupOffsets.Row> rows) {
        Map<TopicPartition, GroupOffsets.Row> offsets = new TreeMap<>();
        for (GroupOffsets.Row row : rows) {
            row.offset()
                    .named(topicNames::get)
                    .filter(partitions::containsKey)
                    .ifPresent(name -> offsets.put(name, row));
        }
        return offsets;
    }

    private Map<TopicPartition, Long> ends(Set<TopicPartition> names) throws IOException {
        Map<Integer, List<TopicPartition>> byLeader = names.stream()
                .filter(name -> partitions.get(name).leaderId() >= 0)
                .collect(Collectors.groupingBy(name -> partitions.get(name).leaderId()));
        return PartitionReads.offsets(brokers, byLeader, PartitionReads.LATEST);
    }

    private static <T> T valueOf(Reply<T> reply, String groupId) throws IOException {
        return LastingException.check("describe the group '" + groupId + "'", reply);
    }
}
