package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Reads and sets the offsets of a group: the start offsets of a share group, or the committed offsets of any other. The
 * static methods serve code that asks about many groups at once, or inside the process.
 */
public record GroupOffsets(BrokerCalls brokers, int coordinator, String groupId, boolean isShare) {
    private static final int FIRST_VERSION_WITH_MANY_GROUPS = 8;
    public static final int GROUPS_OF_REQUEST_MAX = 200;

    /**
     * The place of a group in one partition.
     *
     * @param partition its topic is empty in newer answers about committed offsets, which have only the id
     * @param next the first offset that the group has not dealt with; -1 if it has none, or after an error
     */
    public record Offset(TopicPartition partition, Uuid topicId, long next, String metadata) {
        /** The same, at another offset. */
        public Offset at(long otherNext) {
            return new Offset(partition, topicId, otherNext, metadata);
        }

        /** @param names returns the name for a topic's id, or null */
        public Optional<TopicPartition> named(Function<Uuid, String> names) {
            return Optional.ofNullable(partition.topic().isEmpty() ? names.apply(topicId) : partition.topic())
                    .map(topic -> new TopicPartition(topic, partition.partition()));
        }
    }

    /**
     * An offset as a coordinator tells it.
     *
     * @param lag the number of records that a share group has not done; -1 if it is unknown
     */
    public record Row(Offset offset, Reply<Void> outcome, long lag, List<RawTaggedField> fields) {}

    /** The outcome of {@link #store}, for the whole request and for each partition. */
    public record Stored(Reply<Void> whole, List<Reply<Void>> partitions) {
        /** True if the coordinator has refused because the group has members. */
        public boolean hasMembers() {
            return whole.error() == ErrorCode.NON_EMPTY_GROUP
                    || partitions.stream().anyMatch(each -> each.error() == ErrorCode.UNKNOWN_MEMBER_ID);
        }
    }

    /**
     * Reads all offsets that the user may see. The error of any partition is that of the reply.
     *
     * @param requireStable makes an offset in an open transaction an error
     */
    public Reply<List<Offset>> read(boolean requireStable) throws IOException {
        Reply<List<Row>> rows = rows(requireStable);
        Reply<?> outcome = Stream.<Reply<?>>concat(
                        Stream.of(rows), rows.value().stream().map(Row::outcome))
                .filter(each -> !each.isOk())
                .findFirst()
                .orElse(rows);
        return new Reply<>(rows.value().stream().map(Row::offset).toList(), outcome.error(), outcome.reason());
    }

    /** Like {@link #read}, but each partition has an outcome of its own. */
    public Reply<List<Row>> rows(boolean requireStable) throws IOException {
        List<String> ids = List.of(groupId);
        var groups = isShare
                ? in(brokers.ask(coordinator, starts(ids), DescribeShareGroupOffsetsResponse.class))
                : requireStable
                        ? in(brokers.ask(coordinator, commits(ids).requireStable(true), OffsetFetchResponse.class))
                        : commitsOf(brokers, coordinator, ids);
        return groups.get(groupId);
    }

    /** Reads the offsets of groups of any type, by their ids. Works with Kafka 2.1 and later. */
    public static Map<String, Reply<List<Row>>> ofAll(BrokerCalls brokers, int coordinator, List<Groups.Listed> listed)
            throws IOException {
        return ofAll(brokers, coordinator, listed, List.of());
    }

    /** @param fields the tagged fields of each group in OffsetFetch */
    public static Map<String, Reply<List<Row>>> ofAll(
            BrokerCalls brokers, int coordinator, List<Groups.Listed> listed, List<RawTaggedField> fields)
            throws IOException {
        Map<String, Reply<List<Row>>> rows = new HashMap<>();
        for (List<Groups.Listed> some : Parts.ofAtMost(GROUPS_OF_REQUEST_MAX, listed)) {
            List<String> shares = some.stream()
                    .filter(Groups.Listed::isShare)
                    .map(Groups.Listed::id)
                    .toList();
            if (!shares.isEmpty()) {
                rows.putAll(in(brokers.ask(coordinator, starts(shares), DescribeShareGroupOffsetsResponse.class)));
            }
            List<String> others = some.stream()
                    .filter(group -> !group.isShare())
                    .map(Groups.Listed::id)
                    .toList();
            while (!others.isEmpty()) {
                var answered = commitsOf(brokers, coordinator, others, fields);
                rows.putAll(answered);
                others = others.subList(Math.clamp(answered.size(), 1, others.size()), others.size());
            }
        }
        return rows;
    }

    /** Returns all groups, or only the first if the broker is older than Kafka 3.0. */
    public static Map<String, Reply<List<Row>>> commitsOf(BrokerCalls brokers, int coordinator, List<String> ids)
            throws IOException {
        return commitsOf(brokers, coordinator, ids, List.of());
    }

    private static Map<String, Reply<List<Row>>> commitsOf(
            BrokerCalls brokers, int coordinator, List<String> ids, List<RawTaggedField> fields) throws IOException {
        IntFunction<ApiMessage> request = version -> version >= FIRST_VERSION_WITH_MANY_GROUPS
                ? commits(ids, fields)
                : new OffsetFetchRequest().groupId(ids.getFirst()).topics(null);
        return fetch(brokers, coordinator, ids.getFirst(), request);
    }

    /** Reads the committed offsets of a group in all partitions of these topics, which the request names one by one. */
    public static Reply<List<Row>> commitsIn(
            BrokerCalls brokers, int coordinator, String id, List<MetadataResponseTopic> topics) throws IOException {
        Function<MetadataResponseTopic, List<Integer>> indexes = topic -> topic.partitions().stream()
                .map(partition -> partition.partitionIndex())
                .toList();
        IntFunction<ApiMessage> request = version -> version >= FIRST_VERSION_WITH_MANY_GROUPS
                ? new OffsetFetchRequest()
                        .groups(List.of(new OffsetFetchRequestGroup()
                                .groupId(id)
                                .topics(topics.stream()
                                        .map(topic -> new OffsetFetchRequest.OffsetFetchRequestTopics()
                                                .name(topic.name())
                                                .topicId(topic.topicId())
                                                .partitionIndexes(indexes.apply(topic)))
                                        .toList())))
                : new OffsetFetchRequest()
                        .groupId(id)
                        .topics(topics.stream()
                                .map(topic -> new OffsetFetchRequest.OffsetFetchRequestTopic()
                                        .name(topic.name())
                                        .partitionIndexes(indexes.apply(topic)))
                                .toList());
        return fetch(brokers, coordinator, id, request).get(id);
    }

    private static Map<String, Reply<List<Row>>> fetch(
            BrokerCalls brokers, int coordinator, String firstId, IntFunction<ApiMessage> request) throws IOException {
        var answer = (OffsetFetchResponse)
                brokers.send(coordinator, new BrokerCalls.Call(ApiKey.OFFSET_FETCH, request, true));
        if (!answer.groups().isEmpty()) {
            return in(answer);
        }
        List<Row> rows = new ArrayList<>();
        for (var topic : answer.topics()) {
            for (var each : topic.partitions()) {
                var name = new TopicPartition(topic.name(), each.partitionIndex());
                var offset = new Offset(name, Uuid.ZERO, each.committedOffset(), each.metadata());
                rows.add(new Row(offset, Reply.of(each.errorCode(), null), -1, List.of()));
            }
        }
        return Map.of(firstId, Reply.of(rows, answer.errorCode(), null));
    }

    /** The request for all committed offsets of these groups. */
    public static OffsetFetchRequest commits(List<String> ids) {
        return commits(ids, List.of());
    }

    /** @param fields the tagged fields of each group */
    public static OffsetFetchRequest commits(List<String> ids, List<RawTaggedField> fields) {
        return new OffsetFetchRequest()
                .groups(ids.stream()
                        .map(id -> new OffsetFetchRequestGroup()
                                .groupId(id)
                                .topics(null)
                                .unknownTaggedFields(fields))
                        .toList());
    }

    /** The request for all start offsets of these share groups. */
    public static DescribeShareGroupOffsetsRequest starts(List<String> ids) {
        var groups = ids.stream()
                .map(id ->
                        new DescribeShareGroupOffsetsRequestGroup().groupId(id).topics(null));
        return new DescribeShareGroupOffsetsRequest().groups(groups.toList());
    }

    /** The offsets in an answer, by group. */
    public static Map<String, Reply<List<Row>>> in(OffsetFetchResponse answer) {
        Map<String, Reply<List<Row>>> groups = new TreeMap<>();
        for (var group : answer.groups()) {
            List<Row> rows = new ArrayList<>();
            for (var topic : group.topics()) {
                for (var each : topic.partitions()) {
                    var name = new TopicPartition(topic.name(), each.partitionIndex());
                    var offset = new Offset(name, topic.topicId(), each.committedOffset(), each.metadata());
                    rows.add(new Row(offset, Reply.of(each.errorCode(), null), -1, each.unknownTaggedFields()));
                }
            }
            groups.put(group.groupId(), Reply.of(rows, group.errorCode(), null));
        }
        return groups;
    }

    /** The offsets in an answer, by share group. */
    public static Map<String, Reply<List<Row>>> in(DescribeShareGroupOffsetsResponse answer) {
        Map<String, Reply<List<Row>>> groups = new TreeMap<>();
        for (var group : answer.groups()) {
            List<Row> rows = new ArrayList<>();
            for (var topic : group.topics()) {
                for (var each : topic.partitions()) {
                    var name = new TopicPartition(topic.topicName(), each.partitionIndex());
                    Reply<Void> outcome = Reply.of(each.errorCode(), each.errorMessage());
                    var offset = new Offset(name, topic.topicId(), outcome.isOk() ? each.startOffset() : -1, "");
                    rows.add(new Row(offset, outcome, each.lag(), List.of()));
                }
            }
            groups.put(group.groupId(), Reply.of(rows, group.errorCode(), group.errorMessage()));
        }
        return groups;
    }

    /** Sets offsets of a group without members, in one request. A share group forgets which later records were done. */
    public Stored store(Collection<Offset> offsets) throws IOException {
        Map<TopicPartition, Offset> byName = new TreeMap<>();
        offsets.forEach(offset -> byName.put(offset.partition(), offset));
        return isShare ? storeStarts(byName) : commit(byName);
    }

    /** Tells if the user has the right to commit for a group. Stores nothing, since no topic has this partition. */
    public static boolean mayCommit(BrokerCalls brokers, String groupId) throws IOException {
        var nowhere = new Offset(new TopicPartition("ottla-probe", Integer.MAX_VALUE), new Uuid(1, 1), 0, "");
        Stored stored = new GroupOffsets(brokers, BrokerCalls.ANY, groupId, false).store(List.of(nowhere));
        return stored.partitions().stream().noneMatch(reply -> reply.error() == ErrorCode.GROUP_AUTHORIZATION_FAILED);
    }

    private Stored commit(Map<TopicPartition, Offset> offsets) throws IOException {
        Function<TopicPartition, OffsetCommitRequestPartition> wanted = name -> new OffsetCommitRequestPartition()
                .partitionIndex(name.partition())
                .committedOffset(offsets.get(name).next())
                .committedMetadata(offsets.get(name).metadata());
        Map<String, Uuid> ids = new HashMap<>();
        offsets.forEach((name, offset) -> ids.put(name.topic(), offset.topicId()));
        var topics = Parts.byTopic(
                offsets.keySet(),
                wanted,
                (name, own) -> new OffsetCommitRequestTopic()
                        .name(name)
                        .topicId(ids.get(name))
                        .partitions(own));
        var request = new OffsetCommitRequest().groupId(groupId).topics(topics);
        var outcomes = brokers.askOnce(coordinator, request, OffsetCommitResponse.class).topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(each -> Reply.of(each.errorCode(), null));
        return new Stored(Reply.of(ErrorCode.NONE.code(), null), outcomes.toList());
    }

    private Stored storeStarts(Map<TopicPartition, Offset> offsets) throws IOException {
        Function<TopicPartition, AlterShareGroupOffsetsRequestPartition> wanted =
                name -> new AlterShareGroupOffsetsRequestPartition()
                        .partitionIndex(name.partition())
                        .startOffset(offsets.get(name).next());
        var topics = Parts.byTopic(
                offsets.keySet(),
                wanted,
                (name, own) ->
                        new AlterShareGroupOffsetsRequestTopic().topicName(name).partitions(own));
        var request = new AlterShareGroupOffsetsRequest().groupId(groupId).topics(topics);
        var answer = brokers.askOnce(coordinator, request, AlterShareGroupOffsetsResponse.class);
        var outcomes = answer.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(each -> Reply.of(each.errorCode(), each.errorMessage()));
        return new Stored(Reply.of(answer.errorCode(), answer.errorMessage()), outcomes.toList());
    }
}
