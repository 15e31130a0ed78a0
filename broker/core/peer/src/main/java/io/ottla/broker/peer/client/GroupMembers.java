package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.ConsumerGroupDescribeRequest;
import io.ottla.wire.message.ConsumerGroupDescribeResponse;
import io.ottla.wire.message.ConsumerProtocolAssignment;
import io.ottla.wire.message.ConsumerProtocolSubscription;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.ShareGroupDescribeRequest;
import io.ottla.wire.message.ShareGroupDescribeResponse;
import io.ottla.wire.message.StreamsGroupDescribeRequest;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks a coordinator for the members of groups, and their partitions. Each type of group has a request of its own.
 *
 * @param decoder reads an assignment in a classic group
 * @param subscriptions reads a subscription in a classic group
 */
public record GroupMembers(
        BrokerCalls brokers,
        int coordinator,
        Function<ByteBuffer, Optional<ConsumerProtocolAssignment>> decoder,
        Function<ByteBuffer, Optional<ConsumerProtocolSubscription>> subscriptions) {
    /** Leaves out the subscriptions of classic groups. */
    public GroupMembers(
            BrokerCalls brokers, int coordinator, Function<ByteBuffer, Optional<ConsumerProtocolAssignment>> decoder) {
        this(brokers, coordinator, decoder, _ -> Optional.empty());
    }

    /**
     * @param topics those that its members are to read. A topic may be named several times
     * @param subscribed the topics that consumers ask for, whether or not they have got partitions of them
     */
    public record Group(String id, String state, List<Member> members, List<String> topics, Set<String> subscribed) {
        /**
         * All partitions of the topics that are assigned or subscribed to.
         *
         * @param partitionCounts returns 0 for a topic that does not exist, or is hidden
         */
        public Stream<TopicPartition> wantedPartitions(ToIntFunction<String> partitionCounts) {
            return Stream.concat(topics.stream(), subscribed.stream())
                    .distinct()
                    .sorted()
                    .flatMap(topic -> IntStream.range(0, partitionCounts.applyAsInt(topic))
                            .mapToObj(index -> new TopicPartition(topic, index)));
        }
    }

    /** @param partitions those that are assigned to it. In a classic group, a client writes them, and may name anything */
    public record Member(String id, String clientId, String host, List<TopicPartition> partitions) {}

    /** @param type that of all these groups, as ListGroups names it */
    public List<Reply<Group>> describe(String type, List<String> ids) throws IOException {
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "consumer" -> consumer(ids);
            case "share" -> share(ids);
            case "streams" -> streams(ids);
            default -> classic(ids);
        };
    }

    private List<Reply<Group>> classic(List<String> ids) throws IOException {
        var answer = brokers.ask(coordinator, new DescribeGroupsRequest().groups(ids), DescribeGroupsResponse.class);
        List<Reply<Group>> all = new ArrayList<>();
        for (var group : answer.groups()) {
            List<Member> members = group.members().stream()
                    .map(one -> new Member(
                            one.memberId(),
                            one.clientId(),
                            one.clientHost(),
                            assigned(group.protocolType(), one.memberAssignment())))
                    .toList();
            var topics =
                    members.stream().flatMap(one -> one.partitions().stream()).map(TopicPartition::topic);
            var subscribed = group.members().stream()
                    .filter(_ -> group.protocolType().equals("consumer"))
                    .flatMap(one -> subscriptions.apply(one.memberMetadata()).stream())
                    .flatMap(subscription -> subscription.topics().stream());
            all.add(reply(
                    group.groupId(), group.groupState(), members.stream(), topics, subscribed, group.errorCode()));
        }
        return all;
    }

    private List<Reply<Group>> consumer(List<String> ids) throws IOException {
        var request = new ConsumerGroupDescribeRequest().groupIds(ids);
        List<Reply<Group>> all = new ArrayList<>();
        for (var group : brokers.ask(coordinator, request, ConsumerGroupDescribeResponse.class)
                .groups()) {
            var members = group.members().stream()
                    .map(one ->
                            new Member(one.memberId(), one.clientId(), one.clientHost(), assigned(one.assignment())));
            var topics = group.members().stream()
                    .flatMap(one -> assigned(one.targetAssignment()).stream())
                    .map(TopicPartition::topic);
            var subscribed = group.members().stream().flatMap(one -> one.subscribedTopicNames().stream());
            all.add(reply(group.groupId(), group.groupState(), members, topics, subscribed, group.errorCode()));
        }
        return all;
    }

    private List<Reply<Group>> share(List<String> ids) throws IOException {
        var request = new ShareGroupDescribeRequest().groupIds(ids);
        List<Reply<Group>> all = new ArrayList<>();
        for (var group : brokers.ask(coordinator, request, ShareGroupDescribeResponse.class)
                .groups()) {
            var members = group.members().stream()
                    .map(one ->
                            new Member(one.memberId(), one.clientId(), one.clientHost(), assigned(one.assignment())));
            var topics = group.members().stream().flatMap(one -> one.subscribedTopicNames().stream());
            all.add(reply(group.groupId(), group.groupState(), members, topics, Stream.of(), group.errorCode()));
        }
        return all;
    }

    private List<Reply<Group>> streams(List<String> ids) throws IOException {
        var request = new StreamsGroupDescribeRequest().groupIds(ids);
        List<Reply<Group>> all = new ArrayList<>();
        for (var group : brokers.ask(coordinator, request, StreamsGroupDescribeResponse.class)
                .groups()) {
            var members = group.members().stream()
                    .map(one -> new Member(
                            one.memberId(),
                            one.clientId(),
                            one.clientHost(),
                            assigned(group.topology(), one.assignment())));
            var topics = sources(group.topology(), id -> true);
            all.add(reply(group.groupId(), group.groupState(), members, topics, Stream.of(), group.errorCode()));
        }
        return all;
    }

    private static Reply<Group> reply(
            String id,
            String state,
            Stream<Member> members,
            Stream<String> topics,
            Stream<String> subscribed,
            short errorCode) {
        return Reply.of(
                new Group(id, state, members.toList(), topics.toList(), subscribed.collect(Collectors.toSet())),
                errorCode,
                null);
    }

    /** The assignments of other protocols, such as that of Connect, name no partitions. */
    private List<TopicPartition> assigned(String protocolType, ByteBuffer bytes) {
        if (!protocolType.equals("consumer")) {
            return List.of();
        }
        return decoder.apply(bytes).stream()
                .flatMap(assignment -> assignment.assignedPartitions().stream())
                .flatMap(topic -> partitions(topic.topic(), topic.partitions()))
                .toList();
    }

    private static List<TopicPartition> assigned(ConsumerGroupDescribeResponse.Assignment assignment) {
        return assignment.topicPartitions().stream()
                .flatMap(topic -> partitions(topic.topicName(), topic.partitions()))
                .toList();
    }

    private static List<TopicPartition> assigned(ShareGroupDescribeResponse.Assignment assignment) {
        return assignment.topicPartitions().stream()
                .flatMap(topic -> partitions(topic.topicName(), topic.partitions()))
                .toList();
    }

    /** An active task reads the partition of its number in each source of its subtopology. */
    static List<TopicPartition> assigned(
            StreamsGroupDescribeResponse.Topology topology, StreamsGroupDescribeResponse.Assignment assignment) {
        return assignment.activeTasks().stream()
                .flatMap(tasks -> sources(topology, tasks.subtopologyId()::equals)
                        .flatMap(topic -> partitions(topic, tasks.partitions())))
                .toList();
    }

    private static Stream<String> sources(StreamsGroupDescribeResponse.Topology topology, Predicate<String> isWanted) {
        if (topology == null || topology.subtopologies() == null) {
            return Stream.empty();
        }
        return topology.subtopologies().stream()
                .filter(part -> isWanted.test(part.subtopologyId()))
                .flatMap(part -> Stream.concat(
                        part.sourceTopics().stream(),
                        part.repartitionSourceTopics().stream().map(topic -> topic.name())));
    }

    private static Stream<TopicPartition> partitions(String topic, List<Integer> indexes) {
        return indexes.stream().map(index -> new TopicPartition(topic, index));
    }
}
