package io.ottla.broker.console;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeLogDirsRequest;
import io.ottla.wire.message.DescribeLogDirsResponse;
import io.ottla.wire.message.DescribeQuorumRequest;
import io.ottla.wire.message.DescribeQuorumResponse;
import io.ottla.wire.message.DescribeTransactionsRequest;
import io.ottla.wire.message.DescribeTransactionsResponse;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import io.ottla.wire.message.ListPartitionReassignmentsResponse;
import io.ottla.wire.message.ListTransactionsRequest;
import io.ottla.wire.message.ListTransactionsResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Calculates what the brokers of a cluster in three zones tell {@code ottla status} and the console. Broker ids begin
 * with 0. Each partition has a replica in each zone, and there are no groups.
 *
 * @param ports one for each broker; a multiple of three
 * @param partitions a multiple of {@link #TOPIC_PARTITIONS}
 */
record LightCluster(List<Integer> ports, int partitions, Trouble trouble) {
    static final String HOST = "127.0.0.1";
    static final int ZONES = 3;
    static final int TOPIC_PARTITIONS = 50;

    /** The state of the last zone. */
    enum Trouble {
        NONE,
        DEAD_ZONE,
        /** Each of its replicas is being added by a reassignment. */
        FILLING_ZONE
    }

    static boolean isInLastZone(int broker) {
        return broker % ZONES == ZONES - 1;
    }

    boolean isDead(int broker) {
        return trouble == Trouble.DEAD_ZONE && isInLastZone(broker);
    }

    ApiMessage answer(int broker, ApiMessage request) {
        return switch (request) {
            case ApiVersionsRequest any -> versions();
            case MetadataRequest asked -> metadata(asked.topics() == null);
            case DescribeClusterRequest any -> registered();
            case DescribeLogDirsRequest asked -> folders(broker, asked);
            case DescribeConfigsRequest asked -> configs(asked);
            case ListOffsetsRequest asked -> offsets(asked);
            case DescribeQuorumRequest any -> quorum();
            case ListPartitionReassignmentsRequest any -> moves();
            case ListGroupsRequest any -> new ListGroupsResponse();
            case ListTransactionsRequest any -> new ListTransactionsResponse();
            case DescribeTransactionsRequest any -> new DescribeTransactionsResponse();
            default -> throw new IllegalArgumentException("no answer to " + request);
        };
    }

    private static ApiVersionsResponse versions() {
        return new ApiVersionsResponse()
                .finalizedFeaturesEpoch(1)
                .apiKeys(Stream.of(ApiKey.values())
                        .map(api -> new ApiVersionsResponse.ApiVersion()
                                .apiKey(api.id())
                                .maxVersion((short) api.versions().highest()))
                        .toList());
    }

    private IntStream brokers() {
        return IntStream.range(0, ports.size());
    }

    private Stream<Integer> topics() {
        return IntStream.range(0, partitions / TOPIC_PARTITIONS).boxed();
    }

    private static Stream<Integer> indexes() {
        return IntStream.range(0, TOPIC_PARTITIONS).boxed();
    }

    private static String nameOf(int topic) {
        return "topic-" + topic;
    }

    private List<Integer> replicas(int topic, int index) {
        int first = topic * TOPIC_PARTITIONS + index;
        return List.of(first % ports.size(), (first + 1) % ports.size(), (first + 2) % ports.size());
    }

    private List<Integer> inSync(int topic, int index) {
        return replicas(topic, index).stream()
                .filter(id -> trouble == Trouble.NONE || !isInLastZone(id))
                .toList();
    }

    private MetadataResponse metadata(boolean withTopics) {
        return new MetadataResponse()
                .clusterId("light")
                .brokers(brokers()
                        .filter(id -> !isDead(id))
                        .mapToObj(id -> new MetadataResponse.MetadataResponseBroker()
                                .nodeId(id)
                                .host(HOST)
                                .port(ports.get(id)))
                        .toList())
                .topics(withTopics ? topics().map(this::topic).toList() : List.of());
    }

    private MetadataResponse.MetadataResponseTopic topic(int topic) {
        return new MetadataResponse.MetadataResponseTopic()
                .name(nameOf(topic))
                .topicId(new Uuid(1, topic))
                .partitions(indexes()
                        .map(index -> new MetadataResponse.MetadataResponsePartition()
                                .partitionIndex(index)
                                .leaderId(inSync(topic, index).getFirst())
                                .replicaNodes(replicas(topic, index))
                                .isrNodes(inSync(topic, index)))
                        .toList());
    }

    private DescribeClusterResponse registered() {
        return new DescribeClusterResponse()
                .clusterId("light")
                .brokers(brokers()
                        .mapToObj(id -> new DescribeClusterResponse.DescribeClusterBroker()
                                .brokerId(id)
                                .host(HOST)
                                .port(ports.get(id))
                                .rack("zone-" + id % ZONES)
                                .isFenced(isDead(id)))
                        .toList());
    }

    private DescribeLogDirsResponse folders(int broker, DescribeLogDirsRequest request) {
        Stream<Integer> wanted = request.topics() == null
                ? IntStream.iterate(broker, last -> last < partitions + ZONES, last -> last + ports.size())
                        .flatMap(last -> IntStream.rangeClosed(last - ZONES + 1, last))
                        .filter(number -> number >= 0 && number < partitions)
                        .boxed()
                : request.topics().stream().flatMap(LightCluster::numbersIn);
        var stored = wanted.collect(Collectors.groupingBy(number -> number / TOPIC_PARTITIONS)).entrySet().stream()
                .map(topic -> logs(topic.getKey(), topic.getValue()))
                .toList();
        return new DescribeLogDirsResponse()
                .results(List.of(new DescribeLogDirsResponse.DescribeLogDirsResult()
                        .logDir("/data")
                        .totalBytes(1L << 40)
                        .usableBytes(1L << 39)
                        .topics(stored)));
    }

    /** The partitions' numbers in the whole cluster. */
    private static Stream<Integer> numbersIn(DescribeLogDirsRequest.DescribableLogDirTopic asked) {
        int topic = Integer.parseInt(asked.topic().replace("topic-", ""));
        return asked.partitions().stream().map(index -> topic * TOPIC_PARTITIONS + index);
    }

    private static DescribeLogDirsResponse.DescribeLogDirsTopic logs(int topic, List<Integer> numbers) {
        return new DescribeLogDirsResponse.DescribeLogDirsTopic()
                .name(nameOf(topic))
                .partitions(numbers.stream()
                        .map(number -> new DescribeLogDirsResponse.DescribeLogDirsPartition()
                                .partitionIndex(number % TOPIC_PARTITIONS)
                                .partitionSize(1_000_000))
                        .toList());
    }

    private static DescribeConfigsResponse configs(DescribeConfigsRequest request) {
        var minInSync = new DescribeConfigsResponse.DescribeConfigsResourceResult()
                .name("min.insync.replicas")
                .value("2");
        return new DescribeConfigsResponse()
                .results(request.resources().stream()
                        .map(asked -> new DescribeConfigsResponse.DescribeConfigsResult()
                                .resourceType(asked.resourceType())
                                .resourceName(asked.resourceName())
                                .configs(List.of(minInSync)))
                        .toList());
    }

    private static ListOffsetsResponse offsets(ListOffsetsRequest request) {
        return new ListOffsetsResponse()
                .topics(request.topics().stream()
                        .map(topic -> new ListOffsetsResponse.ListOffsetsTopicResponse()
                                .name(topic.name())
                                .partitions(topic.partitions().stream()
                                        .map(asked -> new ListOffsetsResponse.ListOffsetsPartitionResponse()
                                                .partitionIndex(asked.partitionIndex())
                                                .offset(1_000))
                                        .toList()))
                        .toList());
    }

    private static DescribeQuorumResponse quorum() {
        var log = new DescribeQuorumResponse.PartitionData()
                .leaderId(0)
                .currentVoters(List.of(new DescribeQuorumResponse.ReplicaState().replicaId(0)));
        return new DescribeQuorumResponse()
                .topics(List.of(new DescribeQuorumResponse.TopicData().partitions(List.of(log))));
    }

    private ListPartitionReassignmentsResponse moves() {
        return new ListPartitionReassignmentsResponse()
                .topics(topics().filter(any -> trouble == Trouble.FILLING_ZONE)
                        .map(topic -> new ListPartitionReassignmentsResponse.OngoingTopicReassignment()
                                .name(nameOf(topic))
                                .partitions(indexes()
                                        .map(index -> move(topic, index))
                                        .toList()))
                        .toList());
    }

    private ListPartitionReassignmentsResponse.OngoingPartitionReassignment move(int topic, int index) {
        List<Integer> replicas = replicas(topic, index);
        return new ListPartitionReassignmentsResponse.OngoingPartitionReassignment()
                .partitionIndex(index)
                .replicas(replicas)
                .addingReplicas(
                        replicas.stream().filter(LightCluster::isInLastZone).toList());
    }
}
