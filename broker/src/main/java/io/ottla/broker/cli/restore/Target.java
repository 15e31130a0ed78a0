package io.ottla.broker.cli.restore;

import io.ottla.broker.control.balance.AdminCalls;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.tier.restore.RetentionDefaults;
import io.ottla.controller.access.Operation;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The cluster that gets the topics. A request may be repeated after an {@link IOException}. For use by one thread. */
public final class Target {

    static final int TIMEOUT_MS = 20_000;

    private static final int ANSWER_TIMEOUT_MS = TIMEOUT_MS + 10_000;
    private static final int FIRST_VERSION_WITH_FENCED = 2;
    private static final long PATIENCE_MS = 60_000;
    private static final long FIRST_PAUSE_MS = 20;
    private static final long PAUSE_MAX_MS = 1_000;
    private static final Set<ErrorCode> NO_RIGHT = Set.of(
            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
            ErrorCode.GROUP_AUTHORIZATION_FAILED);

    private final AdminCalls calls;
    private final Set<PeerAddress> addresses;
    private final ClientClock clock;
    private final Map<Integer, PeerAddress> running = new TreeMap<>();
    private final Map<RemotePartition, MetadataResponsePartition> partitions = new HashMap<>();

    public Target(AdminCalls calls, List<PeerAddress> bootstrapServers, ClientClock clock) {
        this.calls = calls;
        this.addresses = new LinkedHashSet<>(bootstrapServers);
        this.clock = clock;
    }

    /**
     * @param brokers the number of registered brokers
     * @param defaults the {@link RetentionDefaults} of each running one
     */
    record Facts(String clusterId, int brokers, List<Map<String, String>> defaults) {}

    /** Checks that the user is an administrator, and that the brokers have tiered storage. */
    Facts survey() throws IOException {
        learn(List.of());
        List<Map<String, String>> defaults = new ArrayList<>();
        for (int brokerId : running.keySet()) {
            BrokerConfigs configs = configsOf(brokerId);
            if (!(Boolean) configs.get("remote.log.storage.system.enable")) {
                throw new RestoreException(
                        "broker " + brokerId + " has no tiered storage; start it with the bucket's settings");
            }
            defaults.add(RetentionDefaults.of(configs));
        }
        PeerCall<DescribeClusterResponse> describe = new PeerCall<>(
                ApiKey.DESCRIBE_CLUSTER,
                ApiKey.DESCRIBE_CLUSTER.versions(),
                version -> new DescribeClusterRequest()
                        .includeClusterAuthorizedOperations(true)
                        .includeFencedBrokers(version >= FIRST_VERSION_WITH_FENCED),
                DescribeClusterResponse::read,
                ANSWER_TIMEOUT_MS);
        DescribeClusterResponse cluster = calls.ask(anyBroker(), describe);
        check("describe the cluster", cluster.errorCode(), cluster.errorMessage());
        if ((cluster.clusterAuthorizedOperations() & Operation.ALTER.bit()) == 0) {
            throw noRight("alter the cluster");
        }
        return new Facts(cluster.clusterId().strip(), cluster.brokers().size(), defaults);
    }

    private BrokerConfigs configsOf(int brokerId) throws IOException {
        var broker = new DescribeConfigsResource()
                .resourceType(ConfigResource.Type.BROKER.id())
                .resourceName(Integer.toString(brokerId))
                .configurationKeys(null);
        var request = new DescribeConfigsRequest().resources(List.of(broker));
        var result = ask(List.of(running.get(brokerId)), request, DescribeConfigsResponse::read)
                .results()
                .getFirst();
        check("read the settings of broker " + brokerId, result.errorCode(), result.errorMessage());
        Map<String, String> values = new TreeMap<>();
        result.configs().stream()
                .filter(each -> each.value() != null)
                .forEach(each -> values.put(each.name(), each.value()));
        return BrokerConfigs.of(values);
    }

    /** Asks for a topic; empty if the cluster has none of this name. */
    Optional<MetadataResponseTopic> topic(String name) throws IOException {
        MetadataResponseTopic topic =
                learn(List.of(new MetadataRequestTopic().name(name))).topics().getFirst();
        if (topic.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
            return Optional.empty();
        }
        check("describe it", topic.errorCode(), null);
        topic.partitions()
                .forEach(each ->
                        partitions.put(new RemotePartition(name, topic.topicId(), each.partitionIndex()), each));
        return Optional.of(topic);
    }

    private MetadataResponse learn(List<MetadataRequestTopic> topics) throws IOException {
        var answer = ask(
                anyBroker(),
                new MetadataRequest().topics(topics).allowAutoTopicCreation(false),
                MetadataResponse::read);
        running.clear();
        answer.brokers().forEach(broker -> running.put(broker.nodeId(), new PeerAddress(broker.host(), broker.port())));
        addresses.addAll(running.values());
        return answer;
    }

    Leader leaderOf(RemotePartition partition) throws IOException {
        if (!partitions.containsKey(partition)) {
            topic(partition.topic());
        }
        MetadataResponsePartition known = partitions.get(partition);
        if (known == null || !running.containsKey(known.leaderId())) {
            throw new IOException(partition + " has no leader");
        }
        return new Leader(this, List.of(running.get(known.leaderId())), partition, known.leaderEpoch());
    }

    List<PeerAddress> coordinatorOf(String groupId) throws IOException {
        var request = new FindCoordinatorRequest().coordinatorKeys(List.of(groupId));
        var found = ask(anyBroker(), request, FindCoordinatorResponse::read)
                .coordinators()
                .getFirst();
        check("find its coordinator", found.errorCode(), found.errorMessage());
        return List.of(new PeerAddress(found.host(), found.port()));
    }

    List<PeerAddress> anyBroker() {
        return List.copyOf(addresses);
    }

    <R> R ask(List<PeerAddress> anyOf, ApiMessage request, PeerCall.ResponseReader<R> reader) throws IOException {
        ApiKey api = ApiKey.find(request.apiKey());
        return calls.ask(anyOf, new PeerCall<>(api, api.versions(), version -> request, reader, ANSWER_TIMEOUT_MS));
    }

    /** Turns a passing error into an {@link IOException}, and a lasting one into a {@link RestoreException}. */
    void check(String action, short code, String detail) throws IOException {
        ErrorCode error = ErrorCode.forCode(code);
        if (error == ErrorCode.NONE) {
            return;
        }
        String message = "cannot " + action + " (" + (detail == null || detail.isEmpty() ? error.text() : detail) + ")";
        if (error.isRetriable()) {
            throw new IOException(message);
        }
        throw NO_RIGHT.contains(error) ? noRight(action) : new RestoreException(message);
    }

    private RestoreException noRight(String action) {
        return new RestoreException("no right to " + action + "; " + calls.adviceOnRights());
    }

    interface Requests<R> {
        R send() throws IOException;
    }

    /**
     * Repeats requests for up to a minute, until they succeed.
     *
     * @throws IOException when no broker answers by then, so that further steps are useless
     */
    <R> R patiently(Requests<R> requests) throws IOException, InterruptedException {
        long endMs = clock.steadyMs() + PATIENCE_MS;
        for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MAX_MS)) {
            try {
                return requests.send();
            } catch (IOException passing) {
                partitions.clear();
                if (clock.steadyMs() >= endMs) {
                    learn(List.of());
                    throw new RestoreException(passing.getMessage() + ". The brokers' logs tell why");
                }
                clock.sleep(pauseMs);
            }
        }
    }
}
