package io.ottla.broker.observe.console;

import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.ConsumerGroupDescribeRequest;
import io.ottla.wire.message.ConsumerGroupDescribeResponse;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.ShareGroupDescribeRequest;
import io.ottla.wire.message.ShareGroupDescribeResponse;
import io.ottla.wire.message.StreamsGroupDescribeRequest;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Asks a coordinator for the members of groups, and their partitions. Each type of group has a request of its own.
 *
 * @param topics those that the viewer may see
 */
record MemberLists(ClusterClient client, Map<String, Snapshot.Topic> topics) {
    record Described(String group, short errorCode, List<Snapshot.Member> members) {}

    /** @param type that of all these groups, as ListGroups names it */
    List<Described> of(int broker, String type, List<String> groups) throws IOException {
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "consumer" -> consumer(broker, groups);
            case Snapshot.Group.SHARE -> share(broker, groups);
            case "streams" -> streams(broker, groups);
            default -> classic(broker, groups);
        };
    }

    private List<Described> classic(int broker, List<String> groups) throws IOException {
        var request = new DescribeGroupsRequest().groups(groups);
        List<Described> all = new ArrayList<>();
        for (var group : client.ask(broker, ApiKey.DESCRIBE_GROUPS, request, DescribeGroupsResponse::read)
                .groups()) {
            var members = group.members().stream()
                    .map(one -> member(one.memberId(), one.clientId(), one.clientHost(), assigned(group, one)));
            all.add(new Described(group.groupId(), group.errorCode(), members.toList()));
        }
        return all;
    }

    private List<Described> consumer(int broker, List<String> groups) throws IOException {
        var request = new ConsumerGroupDescribeRequest().groupIds(groups);
        List<Described> all = new ArrayList<>();
        for (var group : client.ask(
                        broker, ApiKey.CONSUMER_GROUP_DESCRIBE, request, ConsumerGroupDescribeResponse::read)
                .groups()) {
            var members = group.members().stream()
                    .map(one -> member(one.memberId(), one.clientId(), one.clientHost(), assigned(one.assignment())));
            all.add(new Described(group.groupId(), group.errorCode(), members.toList()));
        }
        return all;
    }

    private List<Described> share(int broker, List<String> groups) throws IOException {
        var request = new ShareGroupDescribeRequest().groupIds(groups);
        List<Described> all = new ArrayList<>();
        for (var group : client.ask(broker, ApiKey.SHARE_GROUP_DESCRIBE, request, ShareGroupDescribeResponse::read)
                .groups()) {
            var members = group.members().stream()
                    .map(one -> member(one.memberId(), one.clientId(), one.clientHost(), assigned(one.assignment())));
            all.add(new Described(group.groupId(), group.errorCode(), members.toList()));
        }
        return all;
    }

    private List<Described> streams(int broker, List<String> groups) throws IOException {
        var request = new StreamsGroupDescribeRequest().groupIds(groups);
        List<Described> all = new ArrayList<>();
        for (var group : client.ask(broker, ApiKey.STREAMS_GROUP_DESCRIBE, request, StreamsGroupDescribeResponse::read)
                .groups()) {
            var members = group.members().stream()
                    .map(one -> member(
                            one.memberId(),
                            one.clientId(),
                            one.clientHost(),
                            assigned(group.topology(), one.assignment())));
            all.add(new Described(group.groupId(), group.errorCode(), members.toList()));
        }
        return all;
    }

    /** Keeps each visible partition once. A client writes the assignments of a classic group, and may name anything. */
    Snapshot.Member member(String id, String clientId, String host, List<TopicPartition> assigned) {
        return new Snapshot.Member(
                id,
                clientId,
                host,
                assigned.stream().filter(this::isVisible).distinct().toList());
    }

    private boolean isVisible(TopicPartition partition) {
        Snapshot.Topic topic = topics.get(partition.topic());
        return topic != null
                && partition.partition() >= 0
                && partition.partition() < topic.partitions().size();
    }

    /** The assignments of other protocols, such as that of Connect, name no partitions. */
    private static List<TopicPartition> assigned(
            DescribeGroupsResponse.DescribedGroup group, DescribeGroupsResponse.DescribedGroupMember member) {
        if (!group.protocolType().equals("consumer")) {
            return List.of();
        }
        return ConsumerMetadata.assignment(member.memberAssignment()).stream()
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
        if (topology == null || topology.subtopologies() == null) {
            return List.of();
        }
        return assignment.activeTasks().stream()
                .flatMap(tasks -> sources(topology, tasks.subtopologyId())
                        .flatMap(topic -> partitions(topic, tasks.partitions())))
                .toList();
    }

    private static Stream<String> sources(StreamsGroupDescribeResponse.Topology topology, String subtopologyId) {
        return topology.subtopologies().stream()
                .filter(part -> part.subtopologyId().equals(subtopologyId))
                .flatMap(part -> Stream.concat(
                        part.sourceTopics().stream(),
                        part.repartitionSourceTopics().stream().map(topic -> topic.name())));
    }

    private static Stream<TopicPartition> partitions(String topic, List<Integer> indexes) {
        return indexes.stream().map(index -> new TopicPartition(topic, index));
    }
}
