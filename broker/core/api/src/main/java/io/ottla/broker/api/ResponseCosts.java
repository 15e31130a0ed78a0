package io.ottla.broker.api;

import io.ottla.broker.net.dispatch.ResponseCost;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.Footprint;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.CreatePartitionsRequest;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.DescribeTopicPartitionsRequest;
import io.ottla.wire.message.ElectLeadersRequest;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.OffsetFetchRequest;
import java.util.function.Supplier;

/**
 * Lists the APIs whose response or work grows with the node's state, and estimates the heap for each. An I/O loop cannot
 * look into a coordinator or a partition. So the estimate assumes the worst: for example, that the group in a
 * DescribeGroups request has all the state of the node's groups. On a small node, all estimates are small.
 */
public final class ResponseCosts implements ResponseCost {
    /** A partition in a response, with its lists of replicas and the garbage. */
    private static final int PARTITION_BYTES = 400;

    /** The records and images that the controller makes for a new partition. */
    private static final int NEW_PARTITION_BYTES = 2_000;

    private static final int TOPIC_CONFIGS_BYTES = 8_000;
    private static final int BROKER_CONFIGS_BYTES = 100_000;

    /** A list has a name and a few fields of each thing, and the budget counts at least eight times as much. */
    private static final int STATE_PER_LISTED_BYTE = 8;

    private static final int STATE_PER_DESCRIBED_BYTE = 4;

    /** The budget counts the compact form of a producer, and a response has an object for each. */
    private static final int BYTES_PER_PRODUCER_BYTE = 3;

    /** An answer to DescribeProducers is cut off at about a fifth of the heap. */
    private static final long PRODUCERS_BYTES_MAX = Runtime.getRuntime().maxMemory() / 5;

    private final Supplier<ClusterImage> images;
    private final StateBudget budget;

    public ResponseCosts(Supplier<ClusterImage> images, StateBudget budget) {
        this.images = images;
        this.budget = budget;
    }

    @Override
    public long bytesOf(ApiKey key, int version, ApiMessage request) {
        return switch (key) {
            case METADATA -> ofMetadata((MetadataRequest) request, version);
            case DESCRIBE_TOPIC_PARTITIONS -> ofPage((DescribeTopicPartitionsRequest) request);
            case DESCRIBE_LOG_DIRS -> ofAllTopics();
            case ELECT_LEADERS -> ((ElectLeadersRequest) request).topicPartitions() == null ? ofAllTopics() : 0;
            case LIST_PARTITION_REASSIGNMENTS ->
                ((ListPartitionReassignmentsRequest) request).topics() == null ? ofAllTopics() : 0;
            case CREATE_TOPICS -> ofCreation((CreateTopicsRequest) request);
            case CREATE_PARTITIONS -> ofGrowth((CreatePartitionsRequest) request);
            case DESCRIBE_CONFIGS -> ofConfigs((DescribeConfigsRequest) request);
            case LIST_CONFIG_RESOURCES ->
                of(Footprint.Part.TOPICS) + of(Footprint.Part.GROUP_CONFIGS) + of(Footprint.Part.SUBSCRIPTIONS);
            case DESCRIBE_ACLS, DELETE_ACLS -> of(Footprint.Part.ACLS);
            case DESCRIBE_CLIENT_QUOTAS -> of(Footprint.Part.QUOTAS);
            case DESCRIBE_USER_SCRAM_CREDENTIALS -> of(Footprint.Part.USERS);
            case DESCRIBE_DELEGATION_TOKEN -> of(Footprint.Part.TOKENS);
            case LIST_GROUPS -> (budget.usedBytes(StateKind.GROUPS) + budget.spareBytes()) / STATE_PER_LISTED_BYTE;
            case DESCRIBE_GROUPS,
                    CONSUMER_GROUP_DESCRIBE,
                    SHARE_GROUP_DESCRIBE,
                    STREAMS_GROUP_DESCRIBE,
                    DELETE_GROUPS -> ofAllGroups();
            case OFFSET_FETCH -> wantsAllOffsets((OffsetFetchRequest) request) ? ofAllGroups() : 0;
            case DESCRIBE_SHARE_GROUP_OFFSETS ->
                wantsAllOffsets((DescribeShareGroupOffsetsRequest) request) ? ofAllGroups() : 0;
            case LIST_TRANSACTIONS, DESCRIBE_TRANSACTIONS ->
                budget.usedBytes(StateKind.TRANSACTIONS) / STATE_PER_DESCRIBED_BYTE;
            case DESCRIBE_PRODUCERS ->
                Math.min(PRODUCERS_BYTES_MAX, budget.usedBytes(StateKind.PRODUCERS) * BYTES_PER_PRODUCER_BYTE);
            default -> 0;
        };
    }

    private long ofMetadata(MetadataRequest request, int version) {
        if (request.topics() == null || (version == 0 && request.topics().isEmpty())) {
            return ofAllTopics();
        }
        TopicsImage topics = images.get().topics();
        long partitions = 0;
        for (MetadataRequest.MetadataRequestTopic asked : request.topics()) {
            TopicImage byId = topics.topic(asked.topicId());
            partitions += partitionsOf(byId != null || asked.name() == null ? byId : topics.topic(asked.name()));
        }
        return Math.min(partitions * PARTITION_BYTES, ofAllTopics());
    }

    private static int partitionsOf(TopicImage topic) {
        return topic == null ? 0 : topic.partitions().size();
    }

    /** A client that may see few topics makes the broker look at all. */
    private long ofPage(DescribeTopicPartitionsRequest request) {
        long pageBytes =
                Math.min((long) Math.max(0, request.responsePartitionLimit()) * PARTITION_BYTES, ofAllTopics());
        return pageBytes + (request.topics().isEmpty() ? of(Footprint.Part.TOPICS) / STATE_PER_LISTED_BYTE : 0);
    }

    /** The image counts about 150 bytes for a partition. */
    private long ofAllTopics() {
        return 2 * of(Footprint.Part.TOPICS);
    }

    private static long ofCreation(CreateTopicsRequest request) {
        long partitions = 0;
        for (CreateTopicsRequest.CreatableTopic topic : request.topics()) {
            partitions += Math.max(0, topic.numPartitions());
        }
        return ofNewPartitions(partitions);
    }

    private static long ofGrowth(CreatePartitionsRequest request) {
        long partitions = 0;
        for (CreatePartitionsRequest.CreatePartitionsTopic topic : request.topics()) {
            partitions += Math.max(0, topic.count());
        }
        return ofNewPartitions(partitions);
    }

    private static long ofNewPartitions(long partitions) {
        return Math.min(partitions, CreateTopics.PARTITIONS_MAX) * NEW_PARTITION_BYTES;
    }

    private static long ofConfigs(DescribeConfigsRequest request) {
        long bytes = 0;
        for (DescribeConfigsRequest.DescribeConfigsResource resource : request.resources()) {
            ConfigResource.Type type = ConfigResource.Type.of(resource.resourceType());
            boolean isOfBroker = type == ConfigResource.Type.BROKER || type == ConfigResource.Type.BROKER_LOGGER;
            bytes += isOfBroker ? BROKER_CONFIGS_BYTES : TOPIC_CONFIGS_BYTES;
        }
        return bytes;
    }

    /** Before version 8, the request has the topics of its only group. From then on, that list is empty. */
    private static boolean wantsAllOffsets(OffsetFetchRequest request) {
        return request.topics() == null || request.groups().stream().anyMatch(group -> group.topics() == null);
    }

    private static boolean wantsAllOffsets(DescribeShareGroupOffsetsRequest request) {
        return request.groups().stream().anyMatch(group -> group.topics() == null);
    }

    private long ofAllGroups() {
        return (budget.usedBytes(StateKind.GROUPS) + budget.spareBytes()) / STATE_PER_DESCRIBED_BYTE;
    }

    private long of(Footprint.Part part) {
        return images.get().footprint().of(part);
    }
}
