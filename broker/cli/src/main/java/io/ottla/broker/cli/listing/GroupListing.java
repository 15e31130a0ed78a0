package io.ottla.broker.cli.listing;

import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.offset.Losses;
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
import io.ottla.broker.status.survey.Commits;
import io.ottla.broker.status.survey.GroupSurvey;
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
    private final ClientClock clock;
    private MetadataResponse cluster;
    private long lookMs;

    /** A group, and the broker that has listed it. */
    public record Found(Groups.Listed group, int coordinator) {}

    public GroupListing(BrokerCalls brokers, ClientClock clock) throws IOException {
        this.patience = new Patience(clock, PATIENCE_MS);
        this.brokers = brokers;
        this.clock = clock;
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
        cluster = Topics.all(brokers);
        partitions.clear();
        partitions.putAll(Topics.partitions(cluster));
        cluster.topics().forEach(topic -> topicNames.put(topic.topicId(), topic.name()));
    }

    private Collection<Found> listedByAll() throws IOException {
        MetadataResponse offsets = Topics.named(brokers, List.of("__consumer_offsets"));
        if (Topics.partitions(offsets).values().stream().anyMatch(each -> each.leaderId() < 0)) {
            throw new LastingException("some groups have no coordinator; 'ottla status' tells why");
        }
        Map<String, Found> groups = new TreeMap<>();
        for (var broker : offsets.brokers()) {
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

    /** Returns all groups that the user may list, with their findings. What the user may not describe is left out. */
    public List<GroupReport> all() throws IOException, InterruptedException {
        return patience.askBeyondTimeout(() -> {
            readLeaders();
            Collection<Found> groups = listedByAll();
            var running =
                    groups.stream().filter(found -> !found.group().isEmpty()).toList();
            var members = membersOf(running);
            lookMs = clock.steadyMs();
            return judged(groups, offsetsOf(groups), members);
        });
    }

    /** The steady time at which {@link #all} has asked for the offsets. */
    long lookMs() {
        return lookMs;
    }

    /** Reads the offsets of these groups again. */
    List<GroupReport> again(List<Found> groups) throws IOException {
        return reports(groups, offsetsOf(groups), Map.of());
    }

    /** True if any of these partitions has a record with this timestamp or a later one. */
    boolean hasRecordsSince(Set<TopicPartition> names, long timeMs) throws IOException {
        return offsets(names, timeMs).values().stream().anyMatch(offset -> offset >= 0);
    }

    private Map<String, Reply<List<GroupOffsets.Row>>> offsetsOf(Collection<Found> groups) throws IOException {
        Map<String, Reply<List<GroupOffsets.Row>>> offsets = new TreeMap<>();
        for (var held : byCoordinator(groups).entrySet()) {
            offsets.putAll(GroupOffsets.ofAll(brokers, held.getKey(), held.getValue(), Losses.WANTED));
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
            Map<String, Reply<List<GroupOffsets.Row>>> rows,
            Map<String, Reply<GroupMembers.Group>> members)
            throws IOException {
        Map<String, Map<TopicPartition, GroupOffsets.Row>> offsets = new HashMap<>();
        rows.keySet()
                .forEach(id -> offsets.put(id, byPartition(allowed(rows, id).orElse(List.of()))));
        var ends = offsets(
                offsets.values().stream().flatMap(own -> own.keySet().stream()).collect(Collectors.toSet()),
                PartitionReads.LATEST);
        return groups.stream()
                .map(found -> GroupReport.of(
                        found,
                        allowed(members, found.group().id())
                                .map(GroupMembers.Group::members)
                                .orElse(List.of()),
                        offsets.getOrDefault(found.group().id(), Map.of()),
                        ends))
                .toList();
    }

    private static <T> Optional<T> allowed(Map<String, Reply<T>> replies, String groupId) {
        return Optional.ofNullable(replies.get(groupId)).filter(Reply::isOk).map(Reply::value);
    }

    /** Adds what {@code ottla status} says about each group, and the age of its lag. */
    private List<GroupReport> judged(
            Collection<Found> groups,
            Map<String, Reply<List<GroupOffsets.Row>>> rows,
            Map<String, Reply<GroupMembers.Group>> members)
            throws IOException {
        List<GroupReport> reports = reports(groups, rows, members);
        List<Commits> commits = groups.stream()
                .map(Found::group)
                .map(group -> new Commits(
                        group,
                        allowed(rows, group.id()).orElse(List.of()),
                        allowed(members, group.id()).filter(_ -> !group.isEmpty())))
                .toList();
        return Judgement.addTo(reports, GroupSurvey.take(brokers, cluster, commits, clock.nowMs()), brokers, cluster);
    }

    /** @param ids empty for all groups */
    public List<GroupReport> describe(List<String> ids) throws IOException, InterruptedException {
        return patience.askBeyondTimeout(() -> {
            readLeaders();
            Collection<Found> groups = listed(ids);
            return reports(groups, checked(offsetsOf(groups)), checked(membersOf(groups)));
        });
    }

    /** Like {@link #describe}, with the findings and the ages of lags. That takes some more requests. */
    public List<GroupReport> explain(List<String> ids) throws IOException, InterruptedException {
        return patience.askBeyondTimeout(() -> {
            readLeaders();
            Collection<Found> groups = listed(ids);
            return judged(groups, checked(offsetsOf(groups)), checked(membersOf(groups)));
        });
    }

    private static <T> Map<String, Reply<T>> checked(Map<String, Reply<T>> replies) throws IOException {
        for (var reply : replies.entrySet()) {
            valueOf(reply.getValue(), reply.getKey());
        }
        return replies;
    }

    private Map<String, Reply<GroupMembers.Group>> membersOf(Collection<Found> groups) throws IOException {
        Map<String, Reply<GroupMembers.Group>> members = new TreeMap<>();
        for (var held : byCoordinator(groups).entrySet()) {
            var asked = new GroupMembers(
                    brokers, held.getKey(), ConsumerMetadata::assignment, ConsumerMetadata::subscription);
            Map<String, List<String>> byType = held.getValue().stream()
                    .collect(Collectors.groupingBy(
                            Groups.Listed::type, Collectors.mapping(Groups.Listed::id, Collectors.toList())));
            for (var ofType : byType.entrySet()) {
                for (List<String> ids : Parts.ofAtMost(GroupOffsets.GROUPS_OF_REQUEST_MAX, ofType.getValue())) {
                    asked.describe(ofType.getKey(), ids)
                            .forEach(reply -> members.put(reply.value().id(), reply));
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
                    .filter(name -> partitions.containsKey(name)
                            && Losses.in(row.fields()).isEmpty())
                    .ifPresent(name -> offsets.put(name, row));
        }
        return offsets;
    }

    private Map<TopicPartition, Long> offsets(Set<TopicPartition> names, long timestamp) throws IOException {
        Map<Integer, List<TopicPartition>> byLeader = names.stream()
                .filter(name -> partitions.get(name).leaderId() >= 0)
                .collect(Collectors.groupingBy(name -> partitions.get(name).leaderId()));
        return PartitionReads.offsets(brokers, byLeader, timestamp);
    }

    private static <T> T valueOf(Reply<T> reply, String groupId) throws IOException {
        return LastingException.check("describe the group '" + groupId + "'", reply);
    }
}
