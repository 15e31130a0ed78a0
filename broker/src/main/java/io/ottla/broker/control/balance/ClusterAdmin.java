package io.ottla.broker.control.balance;

import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.Move;
import io.ottla.controller.configdef.ConfigSource;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AlterPartitionReassignmentsRequest;
import io.ottla.wire.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.ottla.wire.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.ottla.wire.message.AlterPartitionReassignmentsResponse;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.ottla.wire.message.DescribeLogDirsRequest;
import io.ottla.wire.message.DescribeLogDirsResponse;
import io.ottla.wire.message.ElectLeadersRequest;
import io.ottla.wire.message.ElectLeadersResponse;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import io.ottla.wire.message.ListPartitionReassignmentsResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseBroker;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The requests that balancing needs. Each may be repeated after an {@link IOException}. A lasting refusal is a
 * {@link BalanceException}.
 */
public final class ClusterAdmin {
    /** The part of each disk that copies leave free by default. */
    public static final long KEEP_FREE_PERCENT = 10;

    private static final int TIMEOUT_MS = 20_000;
    private static final int ANSWER_TIMEOUT_MS = TIMEOUT_MS + 10_000;
    private static final int RESOURCES_A_REQUEST = 500;
    private static final int FIRST_VERSION_WITH_FENCED = 2;
    private static final int FIRST_VERSION_WITH_FIXED_FACTOR = 1;
    /** A topic or a move may end at any time, and the metadata shows the outcome of an election. */
    private static final Set<ErrorCode> HARMLESS = Set.of(
            ErrorCode.NONE,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
            ErrorCode.ELECTION_NOT_NEEDED,
            ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE);

    private final AdminCalls calls;
    private final Set<PeerAddress> addresses;

    private final List<PeerAddress> bootstrapServers;
    private final long keepFreePercent;
    private final Map<Integer, MetadataResponseBroker> running = new TreeMap<>();
    private String clusterId;

    /** @param roomBytes as in {@link Layout.Broker} */
    public record Disks(long roomBytes, Map<TopicPartition, Long> sizes) {}

    /** An operation of IncrementalAlterConfigs. */
    enum Edit {
        SET(0),
        DELETE(1),
        APPEND(2);

        private final byte code;

        Edit(int code) {
            this.code = (byte) code;
        }

        AlterableConfig of(String key, String value) {
            return new AlterableConfig().name(key).configOperation(code).value(value);
        }
    }

    public ClusterAdmin(AdminCalls calls, List<PeerAddress> bootstrapServers, long keepFreePercent) {
        this.calls = calls;
        this.addresses = new LinkedHashSet<>(bootstrapServers);
        this.bootstrapServers = List.copyOf(bootstrapServers);
        this.keepFreePercent = keepFreePercent;
    }

    /** Brings {@link #running} up to date, as each request for partitions does. */
    public void findBrokers() throws IOException {
        learn(new MetadataRequest().topics(List.of()));
    }

    public Map<Integer, MetadataResponseBroker> running() {
        return Collections.unmodifiableMap(running);
    }

    public Map<TopicPartition, MetadataResponsePartition> partitions() throws IOException {
        return learn(new MetadataRequest().topics(null));
    }

    /** Returns the partitions of the moves' topics. */
    public Map<TopicPartition, MetadataResponsePartition> partitions(List<Move> moves) throws IOException {
        return learn(new MetadataRequest()
                .topics(byTopic(moves).keySet().stream()
                        .map(name -> new MetadataRequestTopic().name(name))
                        .toList()));
    }

    private Map<TopicPartition, MetadataResponsePartition> learn(MetadataRequest request) throws IOException {
        MetadataResponse answer =
                ask(addresses, ApiKey.METADATA, request.allowAutoTopicCreation(false), MetadataResponse::read);
        clusterId = answer.clusterId();
        running.clear();
        for (var broker : answer.brokers()) {
            running.put(broker.nodeId(), broker);
            addresses.addAll(addressOf(broker.nodeId()));
        }
        Map<TopicPartition, MetadataResponsePartition> partitions = new TreeMap<>();
        for (var topic : answer.topics()) {
            check("describe " + topic.name(), topic.errorCode(), null);
            topic.partitions()
                    .forEach(each -> partitions.put(new TopicPartition(topic.name(), each.partitionIndex()), each));
        }
        return partitions;
    }

    /** Returns the rack of each registered broker. Before Kafka 4.0, those that are down are missing. */
    Map<Integer, Optional<String>> racks() throws IOException {
        var answer = askByVersion(
                addresses,
                ApiKey.DESCRIBE_CLUSTER,
                version -> new DescribeClusterRequest().includeFencedBrokers(version >= FIRST_VERSION_WITH_FENCED),
                DescribeClusterResponse::read);
        check("describe the brokers", answer.errorCode(), answer.errorMessage());
        Map<Integer, Optional<String>> racks = new TreeMap<>();
        answer.brokers().forEach(broker -> racks.put(broker.brokerId(), Optional.ofNullable(broker.rack())));
        return racks;
    }

    /** The broker chooses the folder of a new replica, so its room is that of its fullest folder. */
    public Disks disks(int brokerId) throws IOException {
        var answer = ask(
                addressOf(brokerId),
                ApiKey.DESCRIBE_LOG_DIRS,
                new DescribeLogDirsRequest().topics(null),
                DescribeLogDirsResponse::read);
        check("describe the folders of broker " + brokerId, answer.errorCode(), null);
        Map<TopicPartition, Long> sizes = new HashMap<>();
        for (var folder : answer.results()) {
            for (var topic : folder.topics()) {
                topic.partitions()
                        .forEach(each -> sizes.merge(
                                new TopicPartition(topic.name(), each.partitionIndex()),
                                each.partitionSize(),
                                Math::max));
            }
        }
        long roomBytes = answer.results().stream()
                .filter(folder -> folder.errorCode() == ErrorCode.NONE.code() && !folder.isCordoned())
                .mapToLong(folder -> Math.max(0, folder.usableBytes() - folder.totalBytes() / 100 * keepFreePercent))
                .min()
                .orElse(Layout.Broker.CLOSED);
        return new Disks(roomBytes, sizes);
    }

    /** Returns the reassignments in progress, without their sizes. */
    public List<Move> moving() throws IOException {
        var request =
                new ListPartitionReassignmentsRequest().timeoutMs(TIMEOUT_MS).topics(null);
        var answer =
                ask(addresses, ApiKey.LIST_PARTITION_REASSIGNMENTS, request, ListPartitionReassignmentsResponse::read);
        check("list the moves", answer.errorCode(), answer.errorMessage());
        List<Move> moves = new ArrayList<>();
        for (var topic : answer.topics()) {
            for (var each : topic.partitions()) {
                TopicPartition name = new TopicPartition(topic.name(), each.partitionIndex());
                moves.add(new Move(
                        name,
                        without(each.replicas(), each.addingReplicas()),
                        without(each.replicas(), each.removingReplicas()),
                        0));
            }
        }
        return moves;
    }

    /** Returns those of the moves whose partitions are being reassigned. */
    public List<Move> stillMoving(List<Move> moves) throws IOException {
        Set<TopicPartition> names = moving().stream().map(Move::partition).collect(Collectors.toSet());
        return moves.stream().filter(move -> names.contains(move.partition())).toList();
    }

    private static List<Integer> without(List<Integer> all, List<Integer> some) {
        return all.stream().filter(id -> !some.contains(id)).toList();
    }

    public void begin(List<Move> moves) throws IOException {
        reassign(moves, Move::to);
    }

    public void cancel(List<Move> moves) throws IOException {
        reassign(moves, move -> null);
    }

    private void reassign(List<Move> moves, Function<Move, List<Integer>> replicas) throws IOException {
        List<ReassignableTopic> topics = new ArrayList<>();
        byTopic(moves)
                .forEach((name, own) -> topics.add(new ReassignableTopic()
                        .name(name)
                        .partitions(own.stream()
                                .map(move -> new ReassignablePartition()
                                        .partitionIndex(move.partition().partition())
                                        .replicas(replicas.apply(move)))
                                .toList())));
        // Outdated metadata lists the old and the new replicas of a move. A plan from it would keep too many.
        boolean changesFactor =
                moves.stream().anyMatch(move -> move.from().size() != move.to().size());
        IntFunction<ApiMessage> request = version -> new AlterPartitionReassignmentsRequest()
                .timeoutMs(TIMEOUT_MS)
                .allowReplicationFactorChange(changesFactor || version < FIRST_VERSION_WITH_FIXED_FACTOR)
                .topics(topics);
        var answer = askByVersion(
                addresses, ApiKey.ALTER_PARTITION_REASSIGNMENTS, request, AlterPartitionReassignmentsResponse::read);
        check("move partitions", answer.errorCode(), answer.errorMessage());
        for (var topic : answer.responses()) {
            for (var each : topic.partitions()) {
                check("move " + topic.name() + "-" + each.partitionIndex(), each.errorCode(), each.errorMessage());
            }
        }
    }

    public void electPreferred(List<Move> moves) throws IOException {
        List<ElectLeadersRequest.TopicPartitions> topics = new ArrayList<>();
        byTopic(moves)
                .forEach((name, own) -> topics.add(new ElectLeadersRequest.TopicPartitions()
                        .topic(name)
                        .partitions(own.stream()
                                .map(move -> move.partition().partition())
                                .toList())));
        var request = new ElectLeadersRequest().timeoutMs(TIMEOUT_MS).topicPartitions(topics);
        var answer = ask(addresses, ApiKey.ELECT_LEADERS, request, ElectLeadersResponse::read);
        check("elect leaders", answer.errorCode(), null);
        for (var topic : answer.replicaElectionResults()) {
            for (var each : topic.partitionResult()) {
                check("elect a leader of " + topic.topic(), each.errorCode(), each.errorMessage());
            }
        }
    }

    /**
     * Returns the values of the keys that are set for the resources themselves. A hidden value is "?".
     *
     * @param resources topics, a single broker, or the cluster
     */
    Map<ConfigResource, Map<String, String>> ownValues(List<ConfigResource> resources, List<String> keys)
            throws IOException {
        Map<ConfigResource, Map<String, String>> values = new TreeMap<>();
        for (int from = 0; from < resources.size(); from += RESOURCES_A_REQUEST) {
            int to = Math.min(resources.size(), from + RESOURCES_A_REQUEST);
            for (var result : describe(resources.subList(from, to), keys)) {
                ConfigResource resource = resourceOf(result);
                result.configs().stream()
                        .filter(each ->
                                each.configSource() == ownSource(resource).id())
                        .filter(each -> !"".equals(each.value()))
                        .forEach(each -> values.computeIfAbsent(resource, unused -> new TreeMap<>())
                                .put(each.name(), each.value() == null ? "?" : each.value()));
            }
        }
        return values;
    }

    /** Tells if a broker has this key, with any value. */
    boolean knows(ConfigResource broker, String key) throws IOException {
        return describe(List.of(broker), List.of(key)).stream()
                .anyMatch(result -> !result.configs().isEmpty());
    }

    private List<DescribeConfigsResult> describe(List<ConfigResource> resources, List<String> keys) throws IOException {
        var request = new DescribeConfigsRequest()
                .resources(resources.stream()
                        .map(each -> new DescribeConfigsResource()
                                .resourceType(each.type().id())
                                .resourceName(each.name())
                                .configurationKeys(keys))
                        .toList());
        var answer = ask(
                addressesFor(resources.getFirst()), ApiKey.DESCRIBE_CONFIGS, request, DescribeConfigsResponse::read);
        for (var result : answer.results()) {
            check("read the settings of " + label(resourceOf(result)), result.errorCode(), result.errorMessage());
        }
        return answer.results();
    }

    private static ConfigResource resourceOf(DescribeConfigsResult result) {
        return new ConfigResource(ConfigResource.Type.of(result.resourceType()), result.resourceName());
    }

    private static ConfigSource ownSource(ConfigResource resource) {
        if (resource.equals(ConfigResource.CLUSTER_DEFAULT)) {
            return ConfigSource.DYNAMIC_DEFAULT_BROKER;
        }
        return resource.type() == ConfigResource.Type.TOPIC ? ConfigSource.TOPIC : ConfigSource.DYNAMIC_BROKER;
    }

    /** Tells a cluster that fills new brokers by itself to leave this one out. Changes nothing in other clusters. */
    public void preventFilling(int brokerId) throws IOException {
        if (!ownValues(List.of(ConfigResource.CLUSTER_DEFAULT), List.of(Newcomers.SETTLED_KEY))
                .isEmpty()) {
            configure(
                    ConfigResource.CLUSTER_DEFAULT, List.of(Edit.SET.of(Newcomers.DRAINED_PREFIX + brokerId, "true")));
        }
    }

    /** Makes all changes at once. */
    void configure(ConfigResource resource, List<AlterableConfig> changes) throws IOException {
        var request = new IncrementalAlterConfigsRequest()
                .resources(List.of(new AlterConfigsResource()
                        .resourceType(resource.type().id())
                        .resourceName(resource.name())
                        .configs(changes)));
        var answer = ask(
                addressesFor(resource),
                ApiKey.INCREMENTAL_ALTER_CONFIGS,
                request,
                IncrementalAlterConfigsResponse::read);
        for (var result : answer.responses()) {
            check("change the settings of " + label(resource), result.errorCode(), result.errorMessage());
        }
    }

    static String label(ConfigResource resource) {
        return resource.equals(ConfigResource.CLUSTER_DEFAULT)
                ? "the cluster"
                : resource.type().name().toLowerCase(Locale.ROOT) + " " + resource.name();
    }

    static Map<String, List<Move>> byTopic(List<Move> moves) {
        return moves.stream()
                .collect(Collectors.groupingBy(move -> move.partition().topic(), TreeMap::new, Collectors.toList()));
    }

    private Collection<PeerAddress> addressesFor(ConfigResource resource) throws IOException {
        return resource.type() == ConfigResource.Type.BROKER && !resource.name().isEmpty()
                ? addressOf(Integer.parseInt(resource.name()))
                : addresses;
    }

    private List<PeerAddress> addressOf(int brokerId) throws IOException {
        MetadataResponseBroker broker = running.get(brokerId);
        if (broker == null) {
            throw new IOException("broker " + brokerId + " is not running; start it, or let 'ottla drain " + brokerId
                    + " --apply' cancel the moves to it");
        }
        return List.of(new PeerAddress(clusterId, brokerId, broker.host(), broker.port()));
    }

    private <R> R ask(Collection<PeerAddress> anyOf, ApiKey api, ApiMessage request, PeerCall.ResponseReader<R> body)
            throws IOException {
        return askByVersion(anyOf, api, version -> request, body);
    }

    private <R> R askByVersion(
            Collection<PeerAddress> anyOf, ApiKey api, IntFunction<ApiMessage> request, PeerCall.ResponseReader<R> body)
            throws IOException {
        return calls.ask(List.copyOf(anyOf), new PeerCall<>(api, api.versions(), request, body, ANSWER_TIMEOUT_MS));
    }

    private void check(String action, short code, String detail) throws IOException {
        ErrorCode error = ErrorCode.forCode(code);
        if (HARMLESS.contains(error)) {
            return;
        }
        String message = "cannot " + action + ": " + (detail == null || detail.isEmpty() ? error.text() : detail);
        if (error.isRetriable()) {
            throw new IOException(message);
        }
        boolean lacksRight =
                error == ErrorCode.CLUSTER_AUTHORIZATION_FAILED || error == ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        throw new BalanceException(lacksRight ? "no right to " + action + "; " + calls.adviceOnRights() : message);
    }

    /** The option that leads one of Kafka's tools to this cluster. Without it, a pasted command would ask localhost. */
    public String bootstrapOption() {
        return bootstrapServers.stream()
                .map(server ->
                        server.host().contains(":") ? "[" + server.host() + "]:" + server.port() : server.toString())
                .collect(Collectors.joining(",", "--bootstrap-server ", ""));
    }
}
