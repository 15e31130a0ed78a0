package io.ottla.broker.observe.console;

import io.ottla.broker.coordinator.group.offset.Losses;
import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.observe.lag.AskedLeaders;
import io.ottla.broker.observe.lag.LagAges;
import io.ottla.broker.observe.lag.Position;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects the members, committed offsets and lags of groups, which the console shows. Each broker answers for the
 * groups that it coordinates. For use by one thread.
 */
final class GroupCensus implements AutoCloseable {
    /** A request about more groups would keep other clients of their coordinators waiting. */
    private static final int GROUPS_OF_REQUEST = 500;

    /** The errors of a coordinator that cannot answer now. Such an answer looks like that about an empty group. */
    private static final Set<ErrorCode> UNAVAILABLE = EnumSet.of(
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.UNKNOWN_SERVER_ERROR);

    /** The time for which a refused group is left alone, because the broker logs each refusal. */
    private static final long REFUSED_MS = 60_000;

    private final ClusterClient client;
    private final LagAges ages;
    private final LagTrends trends = new LagTrends();
    private final Memberships memberships = new Memberships();
    private final Obstacles obstacles;
    private final Map<Integer, ShareInquiry> shares = new HashMap<>();

    /** The groups that the user may list, but not describe. */
    private final Set<String> refused = new HashSet<>();

    private long refusedSinceMs;

    /** @param missing the reason why some groups are left out; empty if none is */
    record Found(Map<String, Snapshot.Group> groups, String missing) {}

    /**
     * @param agesOfRound the most batches that are read in one round. Their timestamps tell for how long groups have
     *     lagged
     */
    GroupCensus(ClusterClient client, int agesOfRound) {
        this.client = client;
        this.obstacles = new Obstacles(client);
        this.ages = new LagAges(new AskedLeaders(client), agesOfRound);
    }

    /** Describes the groups that these brokers coordinate. The groups of a broker that does not answer are left out. */
    Found take(long nowMs, List<Integer> brokers, Map<String, Snapshot.Topic> topics) {
        Map<Uuid, String> names = new HashMap<>();
        topics.values().forEach(topic -> names.put(topic.id(), topic.name()));
        Map<String, Snapshot.Group> groups = new TreeMap<>();
        String missing = "";
        ages.begin(nowMs);
        obstacles.begin(nowMs);
        if (nowMs - refusedSinceMs >= REFUSED_MS) {
            refused.clear();
            refusedSinceMs = nowMs;
        }
        for (int broker : brokers) {
            try {
                Map<String, Snapshot.Group> sharing = new TreeMap<>();
                for (List<ListGroupsResponse.ListedGroup> some : list(broker)) {
                    for (Snapshot.Group group : describe(broker, some, names, topics)) {
                        (group.isShare() && !refused.contains(group.name()) ? sharing : groups)
                                .put(group.name(), group);
                    }
                }
                withBacklogs(broker, sharing, topics).forEach(group -> groups.put(group.name(), group));
            } catch (IOException e) {
                missing = "broker " + broker + " does not describe its groups: " + e.getMessage();
            }
        }
        return new Found(withChanges(nowMs, groups), missing);
    }

    /** Lists the groups that a broker coordinates, in portions for one request each. */
    private List<List<ListGroupsResponse.ListedGroup>> list(int broker) throws IOException {
        ListGroupsResponse answer =
                client.ask(broker, ApiKey.LIST_GROUPS, new ListGroupsRequest(), ListGroupsResponse::read);
        checkAvailable(answer.errorCode());
        return portions(answer.groups());
    }

    private static <T> List<List<T>> portions(List<T> all) {
        List<List<T>> portions = new ArrayList<>();
        for (int from = 0; from < all.size(); from += GROUPS_OF_REQUEST) {
            portions.add(all.subList(from, Math.min(all.size(), from + GROUPS_OF_REQUEST)));
        }
        return portions;
    }

    private static void checkAvailable(short errorCode) throws IOException {
        ErrorCode error = ErrorCode.forCode(errorCode);
        if (UNAVAILABLE.contains(error)) {
            throw new IOException(error.text());
        }
    }

    private List<Snapshot.Group> describe(
            int broker,
            List<ListGroupsResponse.ListedGroup> listed,
            Map<Uuid, String> names,
            Map<String, Snapshot.Topic> topics)
            throws IOException {
        Map<String, List<Snapshot.Member>> members = members(broker, listed, topics);
        List<String> committing = listed.stream()
                .filter(group -> !group.groupType().equalsIgnoreCase(Snapshot.Group.SHARE))
                .map(ListGroupsResponse.ListedGroup::groupId)
                .filter(group -> !refused.contains(group))
                .toList();
        Map<String, List<Position>> positions = new HashMap<>();
        if (!committing.isEmpty()) {
            committed(broker, committing, names, topics)
                    .forEach((group, offsets) -> positions.put(group, positions(group, offsets, topics)));
        }
        List<Snapshot.Group> groups = new ArrayList<>();
        for (ListGroupsResponse.ListedGroup group : listed) {
            groups.add(new Snapshot.Group(
                    group.groupId(),
                    group.groupType(),
                    group.groupState(),
                    broker,
                    members.getOrDefault(group.groupId(), List.of()),
                    positions.getOrDefault(group.groupId(), List.of()),
                    0,
                    "",
                    List.of()));
        }
        return groups;
    }

    /** The members of each group; null for a group whose members the user may not know. */
    private Map<String, List<Snapshot.Member>> members(
            int broker, List<ListGroupsResponse.ListedGroup> listed, Map<String, Snapshot.Topic> topics)
            throws IOException {
        Map<String, List<String>> byType = new TreeMap<>();
        Map<String, List<Snapshot.Member>> members = new HashMap<>();
        for (ListGroupsResponse.ListedGroup group : listed) {
            if (refused.contains(group.groupId())) {
                members.put(group.groupId(), null);
            } else {
                byType.computeIfAbsent(group.groupType(), unused -> new ArrayList<>())
                        .add(group.groupId());
            }
        }
        for (Map.Entry<String, List<String>> ofType : byType.entrySet()) {
            for (var described : new MemberLists(client, topics).of(broker, ofType.getKey(), ofType.getValue())) {
                checkAvailable(described.errorCode());
                if (described.errorCode() == ErrorCode.GROUP_AUTHORIZATION_FAILED.code()) {
                    refused.add(described.group());
                }
                // Except in classic groups, the user also needs the right to describe all topics that the members read.
                members.put(described.group(), Refusal.isForbidden(described.errorCode()) ? null : described.members());
            }
        }
        return members;
    }

    /** Adds the positions to the share groups of a broker. */
    private List<Snapshot.Group> withBacklogs(
            int broker, Map<String, Snapshot.Group> sharing, Map<String, Snapshot.Topic> topics) throws IOException {
        if (sharing.isEmpty()) {
            return List.of();
        }
        ShareInquiry inquiry = shares.computeIfAbsent(broker, id -> new ShareInquiry(client.home(), id));
        List<Snapshot.Group> groups = new ArrayList<>();
        for (var offsets : inquiry.offsets(portions(List.copyOf(sharing.keySet())))) {
            checkAvailable(offsets.errorCode());
            Snapshot.Group group = sharing.get(offsets.groupId());
            if (group != null) {
                groups.add(new Snapshot.Group(
                        group.name(),
                        group.type(),
                        group.state(),
                        broker,
                        group.members(),
                        backlogs(offsets, topics),
                        0,
                        "",
                        List.of()));
            }
        }
        return groups;
    }

    /** Returns a share group's start offset in each partition. Its lag counts only the records that are not done. */
    private List<Position> backlogs(
            DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup group,
            Map<String, Snapshot.Topic> topics) {
        List<Position> positions = new ArrayList<>();
        for (var described : group.topics()) {
            Snapshot.Topic topic = topics.get(described.topicName());
            for (var partition : described.partitions()) {
                int index = partition.partitionIndex();
                if (topic != null && index < topic.partitions().size()) {
                    int leader = topic.partitions().get(index).leader();
                    var source = new LedPartition(topic.id(), new TopicPartition(topic.name(), index), leader);
                    long start = partition.errorCode() == ErrorCode.NONE.code() ? partition.startOffset() : -1;
                    long end = topic.partitions().get(index).endOffset();
                    positions.add(ages.backlog(group.groupId(), source, start, partition.lag(), end));
                }
            }
        }
        return List.copyOf(positions);
    }

    /**
     * The offsets that each group has committed. Passes the losses in the same answer to {@link #obstacles}.
     *
     * @param broker coordinates all of {@code groups}
     * @param names maps the ids of topics to their names
     */
    private Map<String, Map<TopicPartition, Long>> committed(
            int broker, List<String> groups, Map<Uuid, String> names, Map<String, Snapshot.Topic> topics)
            throws IOException {
        OffsetFetchRequest request = new OffsetFetchRequest()
                .groups(groups.stream()
                        .map(group -> new OffsetFetchRequest.OffsetFetchRequestGroup()
                                .groupId(group)
                                .memberEpoch(-1)
                                .unknownTaggedFields(Losses.WANTED)
                                .topics(null))
                        .toList());
        OffsetFetchResponse answer = client.ask(broker, ApiKey.OFFSET_FETCH, request, OffsetFetchResponse::read);
        Map<String, Map<TopicPartition, Long>> committed = new TreeMap<>();
        for (OffsetFetchResponse.OffsetFetchResponseGroup group : answer.groups()) {
            checkAvailable(group.errorCode());
            Map<TopicPartition, Long> offsets = new TreeMap<>();
            for (OffsetFetchResponse.OffsetFetchResponseTopics topic : group.topics()) {
                // Newer versions name topics by id alone.
                String name = topic.name().isEmpty() ? names.get(topic.topicId()) : topic.name();
                for (OffsetFetchResponse.OffsetFetchResponsePartitions partition : topic.partitions()) {
                    if (name != null && topics.containsKey(name) && partition.errorCode() == ErrorCode.NONE.code()) {
                        offsets.put(new TopicPartition(name, partition.partitionIndex()), partition.committedOffset());
                        Losses.in(partition.unknownTaggedFields())
                                .ifPresent(losses -> obstacles.check(
                                        group.groupId(),
                                        topics.get(name),
                                        partition.partitionIndex(),
                                        partition.committedOffset(),
                                        losses));
                    }
                }
            }
            committed.put(group.groupId(), offsets);
        }
        return committed;
    }

    /** Returns a group's offset and lag in each partition. Topics that are not among {@code topics} are left out. */
    private List<Position> positions(
            String group, Map<TopicPartition, Long> committed, Map<String, Snapshot.Topic> topics) {
        List<Position> positions = new ArrayList<>();
        committed.forEach((partition, offset) -> {
            Snapshot.Topic topic = topics.get(partition.topic());
            if (topic != null
                    && offset >= 0
                    && partition.partition() < topic.partitions().size()) {
                Snapshot.Partition read = topic.partitions().get(partition.partition());
                positions.add(ages.position(
                        group, new LedPartition(topic.id(), partition, read.leader()), offset, read.endOffset()));
            }
        });
        return List.copyOf(positions);
    }

    /** Adds how fast the lag of each group changes, the last change of its members, and where it loses them. */
    private Map<String, Snapshot.Group> withChanges(long nowMs, Map<String, Snapshot.Group> groups) {
        trends.add(nowMs, groups.values());
        memberships.compare(nowMs, groups.values());
        Map<String, Snapshot.Group> complete = new TreeMap<>();
        groups.forEach((name, group) -> complete.put(
                name,
                new Snapshot.Group(
                        name,
                        group.type(),
                        group.state(),
                        group.coordinator(),
                        group.members(),
                        group.positions(),
                        trends.perSecond(group),
                        memberships.lastChange(name),
                        obstacles.of(name))));
        return complete;
    }

    @Override
    public void close() {
        shares.values().forEach(ShareInquiry::close);
    }
}
