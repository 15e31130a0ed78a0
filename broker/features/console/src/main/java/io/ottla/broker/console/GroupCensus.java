package io.ottla.broker.console;

import io.ottla.broker.console.share.Copies;
import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.offset.Losses;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.SkippedAnswerException;
import io.ottla.broker.status.lag.AskedLeaders;
import io.ottla.broker.status.lag.LagAges;
import io.ottla.broker.status.lag.Obstacles;
import io.ottla.broker.status.lag.Position;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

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

    /** The time for which a refused group is left alone. A broker that refuses what the known rights allow logs that. */
    private static final long REFUSED_MS = 60_000;

    /** Estimates of the memory that a snapshot, the trends and the survey of {@link Checkups} take, without names. */
    private static final int GROUP_BYTES = 500;

    private static final int POSITION_BYTES = 400;
    private static final int MEMBER_BYTES = 300;
    private static final int ASSIGNED_BYTES = 32;

    /** A group has about 30 bytes in a response to ListGroups, and takes 900 in a copy if it has one offset. */
    private static final int COPIED_PER_LISTED_BYTE = 30;

    /** A decoded response to OffsetFetch takes up to this many times its bytes. */
    private static final int DECODED_PER_BYTE = 8;

    private final Copies.Copy copy;
    private final ClusterClient client;
    private final LagAges ages;
    private final LagTrends trends = new LagTrends();
    private final Memberships memberships = new Memberships();
    private final Obstacles obstacles;
    private final Map<Integer, ShareInquiry> shares = new HashMap<>();

    /** The groups that the user may list, but not describe. */
    private final Set<String> refused = new HashSet<>();

    /** The groups whose members read a topic that the user may not describe. Only a refusal tells that. */
    private final Set<String> withHiddenTopics = new HashSet<>();

    private long refusedSinceMs;

    /** The reason why the present census leaves some groups out; empty if it has all. */
    private String missing = "";

    /** @param missing the reason why some groups are left out; empty if none is */
    record Found(Map<String, Snapshot.Group> groups, String missing) {}

    /**
     * @param agesOfRound the most batches that are read in one round. Their timestamps tell for how long groups have
     *     lagged
     */
    GroupCensus(ClusterClient client, int agesOfRound, Copies.Copy copy) {
        this.copy = copy;
        this.client = client;
        this.obstacles = new Obstacles(client);
        this.ages = new LagAges(new AskedLeaders(client), agesOfRound);
    }

    /** Describes the groups that these brokers coordinate. The groups of a broker that does not answer are left out. */
    Found take(long nowMs, List<Integer> brokers, Map<String, Snapshot.Topic> topics) {
        Map<String, Snapshot.Group> groups = new TreeMap<>();
        missing = "";
        ages.begin(nowMs);
        obstacles.begin(nowMs);
        if (nowMs - refusedSinceMs >= REFUSED_MS) {
            refused.clear();
            withHiddenTopics.clear();
            refusedSinceMs = nowMs;
        }
        for (int broker : brokers) {
            try {
                describe(broker, copy.list(() -> list(broker)), topics, groups);
            } catch (Copies.NoRoomException | SkippedAnswerException e) {
                missing = copy.noRoom().getMessage();
            } catch (IOException e) {
                missing = "broker " + broker + " does not describe its groups: " + e.getMessage();
            }
        }
        return new Found(withChanges(nowMs, groups), missing);
    }

    /** Describes one group, without asking for the list of all groups. */
    Map<String, Snapshot.Group> takeOne(
            long nowMs, int coordinator, Groups.Listed group, Map<String, Snapshot.Topic> topics) throws IOException {
        Map<String, Snapshot.Group> groups = new TreeMap<>();
        ages.begin(nowMs);
        obstacles.begin(nowMs);
        describe(coordinator, List.of(group), topics, groups);
        return withChanges(nowMs, groups);
    }

    private static <T> T available(Reply<T> reply) throws IOException {
        return UNAVAILABLE.contains(reply.error())
                ? reply.orThrow(refused -> refused.error().text())
                : reply.value();
    }

    /** Adds the groups of a broker. The share groups come last, so the others stay if their offsets are late. */
    private void describe(
            int broker,
            List<Groups.Listed> listed,
            Map<String, Snapshot.Topic> topics,
            Map<String, Snapshot.Group> groups)
            throws IOException {
        Map<Uuid, String> names = new HashMap<>();
        topics.values().forEach(topic -> names.put(topic.id(), topic.name()));
        Map<String, List<GroupMembers.Member>> members = new HashMap<>();
        Map<String, Groups.Listed> sharing = new TreeMap<>();
        for (List<Groups.Listed> some : Parts.ofAtMost(GROUPS_OF_REQUEST, listed)) {
            refused.addAll(client.rights().hiddenGroups(some));
            Map<String, List<TopicPartition>> wanted = new HashMap<>();
            members.putAll(members(broker, some, topics, wanted));
            List<String> committing = some.stream()
                    .filter(group -> !group.isShare() && !refused.contains(group.id()))
                    .map(Groups.Listed::id)
                    .toList();
            Map<String, List<Position>> positions =
                    withUncommitted(committed(broker, committing, names, topics), wanted, topics);
            for (Groups.Listed group : some) {
                if (group.isShare() && !refused.contains(group.id())) {
                    sharing.put(group.id(), group);
                } else {
                    var own = positions.getOrDefault(group.id(), List.of());
                    groups.put(
                            group.id(),
                            new Snapshot.Group(group, broker, members.getOrDefault(group.id(), List.of()), own));
                }
            }
        }
        for (var offsets : shareOffsets(broker, List.copyOf(sharing.keySet())).entrySet()) {
            String id = offsets.getKey();
            List<GroupOffsets.Row> rows = available(offsets.getValue());
            // A late answer may name a group that is gone.
            if (sharing.containsKey(id)) {
                var own = backlogs(id, rows, topics);
                groups.put(id, new Snapshot.Group(sharing.get(id), broker, members.getOrDefault(id, List.of()), own));
            }
        }
    }

    /** Lists only the groups with members if all do not fit. These groups come first in any case. */
    private List<Groups.Listed> list(int broker) throws IOException {
        BrokerCalls limited = client.skippingAnswersAbove(copy.roomBytes() / COPIED_PER_LISTED_BYTE);
        List<Groups.Listed> listed;
        try {
            listed = available(Groups.list(limited, broker));
        } catch (SkippedAnswerException tooMany) {
            missing =
                    "those without members are left out, since " + copy.noRoom().getMessage();
            listed = available(Groups.listWithMembers(limited, broker));
        }
        copy.add(bytesOf(listed));
        return listed.stream()
                .sorted(Comparator.comparing(Groups.Listed::isEmpty))
                .toList();
    }

    private static long bytesOf(List<Groups.Listed> groups) {
        return groups.stream()
                .mapToLong(group -> GROUP_BYTES + group.id().length())
                .sum();
    }

    private static long bytesOf(GroupMembers.Member member) {
        return MEMBER_BYTES
                + member.id().length()
                + member.clientId().length()
                + (long) ASSIGNED_BYTES * member.partitions().size();
    }

    /**
     * The members of each group; null for a group whose members the user may not know.
     *
     * @param wanted gets the partitions that the members of each group ask for
     */
    private Map<String, List<GroupMembers.Member>> members(
            int broker,
            List<Groups.Listed> listed,
            Map<String, Snapshot.Topic> topics,
            Map<String, List<TopicPartition>> wanted)
            throws IOException {
        Map<String, List<String>> byType = new TreeMap<>();
        Map<String, List<GroupMembers.Member>> members = new HashMap<>();
        for (Groups.Listed group : listed) {
            if (refused.contains(group.id()) || withHiddenTopics.contains(group.id())) {
                members.put(group.id(), null);
            } else {
                byType.computeIfAbsent(group.type(), unused -> new ArrayList<>())
                        .add(group.id());
            }
        }
        var lists = new GroupMembers(client, broker, ConsumerMetadata::assignment, ConsumerMetadata::subscription);
        for (Map.Entry<String, List<String>> ofType : byType.entrySet()) {
            for (var reply : lists.describe(ofType.getKey(), ofType.getValue())) {
                GroupMembers.Group group = available(reply);
                if (reply.error() == ErrorCode.GROUP_AUTHORIZATION_FAILED) {
                    refused.add(group.id());
                } else if (reply.isForbidden()) {
                    withHiddenTopics.add(group.id());
                }
                // Except in classic groups, the user also needs the right to describe all topics that the members read.
                var shown = group.members().stream()
                        .map(member -> visible(member, topics))
                        .toList();
                copy.add(shown.stream().mapToLong(GroupCensus::bytesOf).sum());
                members.put(group.id(), reply.isForbidden() ? null : shown);
                wanted.put(
                        group.id(),
                        group.wantedPartitions(name -> topics.containsKey(name)
                                        ? topics.get(name).partitions().size()
                                        : 0)
                                .toList());
            }
        }
        return members;
    }

    /** Keeps each partition of a member that the viewer may see, once. */
    static GroupMembers.Member visible(GroupMembers.Member member, Map<String, Snapshot.Topic> topics) {
        var partitions = member.partitions().stream()
                .filter(name -> isAmong(topics, name))
                .distinct();
        return new GroupMembers.Member(member.id(), member.clientId(), member.host(), partitions.toList());
    }

    private static boolean isAmong(Map<String, Snapshot.Topic> topics, TopicPartition name) {
        Snapshot.Topic topic = topics.get(name.topic());
        return topic != null
                && name.partition() >= 0
                && name.partition() < topic.partitions().size();
    }

    private Map<String, Reply<List<GroupOffsets.Row>>> shareOffsets(int broker, List<String> groups)
            throws IOException {
        if (groups.isEmpty()) {
            return Map.of();
        }
        return shares.computeIfAbsent(broker, id -> new ShareInquiry(client.home(), id))
                .offsets(Parts.ofAtMost(GROUPS_OF_REQUEST, groups));
    }

    /** Returns a share group's start offset in each partition. Its lag counts only the records that are not done. */
    private List<Position> backlogs(String group, List<GroupOffsets.Row> rows, Map<String, Snapshot.Topic> topics)
            throws IOException {
        List<Position> positions = new ArrayList<>();
        for (GroupOffsets.Row row : rows) {
            TopicPartition name = row.offset().partition();
            if (isAmong(topics, name)) {
                Snapshot.Topic topic = topics.get(name.topic());
                Snapshot.Partition read = topic.partitions().get(name.partition());
                var source = new LedPartition(topic.id(), name, read.leader());
                positions.add(ages.backlog(group, source, row.offset().next(), row.lag(), read.endOffset()));
            }
        }
        copy.add((long) POSITION_BYTES * positions.size());
        return List.copyOf(positions);
    }

    /**
     * The offset and lag of each group in {@code topics}. Passes the losses in the same answer to {@link #obstacles}.
     *
     * @param broker coordinates all of {@code groups}
     * @param names maps the ids of topics to their names
     */
    private Map<String, List<Position>> committed(
            int broker, List<String> groups, Map<Uuid, String> names, Map<String, Snapshot.Topic> topics)
            throws IOException {
        if (groups.isEmpty()) {
            return Map.of();
        }
        OffsetFetchRequest request = GroupOffsets.commits(groups, Losses.WANTED);
        Map<String, List<Position>> committed = new HashMap<>();
        BrokerCalls limited = client.skippingAnswersAbove(copy.roomBytes() / DECODED_PER_BYTE);
        var answer = GroupOffsets.in(limited.ask(broker, request, OffsetFetchResponse.class));
        for (String group : answer.keySet()) {
            Map<TopicPartition, Long> offsets = new TreeMap<>();
            for (GroupOffsets.Row row : available(answer.get(group))) {
                TopicPartition name = row.offset().named(names::get).orElse(null);
                if (name != null && isAmong(topics, name) && row.outcome().isOk()) {
                    long next = row.offset().next();
                    offsets.put(name, next);
                    Losses.in(row.fields())
                            .ifPresent(losses ->
                                    obstacles.check(group, sourceOf(name, topics), next, endOf(name, topics), losses));
                }
            }
            committed.put(group, positions(group, offsets, topics));
        }
        return Collections.unmodifiableMap(committed);
    }

    /** Returns a group's offset and lag in each partition. */
    private List<Position> positions(
            String group, Map<TopicPartition, Long> committed, Map<String, Snapshot.Topic> topics) throws IOException {
        List<Position> positions = new ArrayList<>();
        committed.forEach((partition, offset) -> {
            if (offset >= 0) {
                positions.add(ages.position(group, sourceOf(partition, topics), offset, endOf(partition, topics)));
            }
        });
        copy.add((long) POSITION_BYTES * positions.size());
        return List.copyOf(positions);
    }

    /** Adds the partitions that the members of a group ask for, and in which it has committed nothing. */
    private Map<String, List<Position>> withUncommitted(
            Map<String, List<Position>> committed,
            Map<String, List<TopicPartition>> wanted,
            Map<String, Snapshot.Topic> topics)
            throws IOException {
        Map<String, List<TopicPartition>> lacking = new HashMap<>();
        for (var group : committed.entrySet()) {
            Set<TopicPartition> names = new TreeSet<>(wanted.getOrDefault(group.getKey(), List.of()));
            group.getValue().forEach(position -> names.remove(position.partition()));
            copy.add((long) POSITION_BYTES * names.size());
            lacking.put(group.getKey(), List.copyOf(names));
        }
        var leaders = LedPartition.byLeader(lacking.values().stream()
                .flatMap(List::stream)
                .distinct()
                .filter(name -> endOf(name, topics) > 0)
                .map(name -> sourceOf(name, topics))
                .toList());
        Map<TopicPartition, Long> starts = new HashMap<>();
        client.visitEach(
                        leaders.keySet(),
                        id -> PartitionReads.offsetsAt(client, id, leaders.get(id), PartitionReads.EARLIEST))
                .answers()
                .values()
                .forEach(answer -> starts.putAll(answer.found()));
        Map<String, List<Position>> all = new HashMap<>();
        lacking.forEach((group, names) -> all.put(
                group,
                Stream.concat(
                                committed.get(group).stream(),
                                names.stream()
                                        .map(name -> Position.uncommitted(
                                                name, endOf(name, topics) != starts.getOrDefault(name, 0L))))
                        .toList()));
        return all;
    }

    private static LedPartition sourceOf(TopicPartition name, Map<String, Snapshot.Topic> topics) {
        Snapshot.Topic topic = topics.get(name.topic());
        return new LedPartition(
                topic.id(), name, topic.partitions().get(name.partition()).leader());
    }

    private static long endOf(TopicPartition name, Map<String, Snapshot.Topic> topics) {
        return topics.get(name.topic()).partitions().get(name.partition()).endOffset();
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
