package io.ottla.broker.status.survey;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.ClusterState.Topic;
import io.ottla.broker.status.Gap;
import io.ottla.broker.text.Words;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics that a user may describe.
 *
 * @param settings by topic, as far as the user may read them
 */
record TopicSurvey(MetadataResponse metadata, Map<String, Map<String, String>> settings, FlushSurvey flushes) {
    private static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final OngoingPartitionReassignment NO_MOVE = new OngoingPartitionReassignment();

    /** A broker logs each refusal, so only this many topics are tried. */
    private static final int TRIED_MAX = 20;

    static TopicSurvey ask(BrokerCalls broker, Consumer<Gap> gaps) throws IOException {
        MetadataResponse metadata = Topics.all(broker);
        List<String> names =
                metadata.topics().stream().map(MetadataResponseTopic::name).toList();
        Set<String> closed = broker.rights().lacking(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, names);
        List<ConfigResource> resources = names.stream()
                .filter(name -> !closed.contains(name))
                .map(ConfigResource::topic)
                .toList();
        Map<String, Map<String, String>> settings = new HashMap<>();
        int refused = 0;
        var replies = new ArrayList<>(Configs.describe(
                broker, resources, List.of(MIN_IN_SYNC, UNCLEAN, FlushSurvey.MESSAGES, FlushSurvey.ACKS_ALL)));
        closed.forEach(name -> replies.add(Reply.of(null, ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), null)));
        for (var reply : replies) {
            if (reply.isOk()) {
                settings.put(reply.value().resource().name(), reply.value().values());
            } else if (reply.isForbidden()) {
                refused++;
            }
        }
        if (refused > 0) {
            gaps.accept(new Gap(
                    Gap.Part.SETTINGS,
                    "the settings of " + Words.some(refused, "topic") + ". They need DescribeConfigs on the topic."));
        }
        return new TopicSurvey(metadata, settings, new FlushSurvey(replies));
    }

    /** Returns some of the stored topics that the metadata lacks. They are hidden, or were just created or deleted. */
    List<String> unlisted(Stream<String> stored) {
        Set<String> listed =
                metadata.topics().stream().map(MetadataResponseTopic::name).collect(Collectors.toSet());
        return stored.filter(name -> !listed.contains(name) && !name.equals(TopicNames.METADATA_LOG))
                .distinct()
                .limit(TRIED_MAX)
                .toList();
    }

    List<Topic> topics(Map<TopicPartition, OngoingPartitionReassignment> moves) {
        return metadata.topics().stream()
                .sorted(Comparator.comparing(MetadataResponseTopic::name))
                .map(topic -> topic(topic, moves))
                .toList();
    }

    private Topic topic(MetadataResponseTopic topic, Map<TopicPartition, OngoingPartitionReassignment> moves) {
        Map<String, String> values = settings.getOrDefault(topic.name(), Map.of());
        int minInSync = Optional.ofNullable(values.get(MIN_IN_SYNC))
                .map(value -> Integer.valueOf(value.strip()))
                .orElse(Partition.UNKNOWN);
        List<Partition> partitions = topic.partitions().stream()
                .sorted(Comparator.comparingInt(MetadataResponsePartition::partitionIndex))
                .map(one -> {
                    var name = new TopicPartition(topic.name(), one.partitionIndex());
                    var move = moves.getOrDefault(name, NO_MOVE);
                    return new Partition(
                            name,
                            one.leaderId(),
                            one.replicaNodes(),
                            one.isrNodes(),
                            move.addingReplicas(),
                            move.removingReplicas(),
                            minInSync);
                })
                .toList();
        boolean electsUnclean =
                Boolean.parseBoolean(values.getOrDefault(UNCLEAN, "").strip());
        return new Topic(topic.name(), topic.isInternal(), electsUnclean, partitions);
    }
}
