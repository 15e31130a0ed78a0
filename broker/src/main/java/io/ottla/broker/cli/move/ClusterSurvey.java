package io.ottla.broker.cli.move;

import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.controller.configdef.ConfigSource;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.ottla.wire.message.DescribeLogDirsRequest;
import io.ottla.wire.message.DescribeLogDirsResponse;
import io.ottla.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.ottla.wire.message.DescribeQuorumRequest;
import io.ottla.wire.message.DescribeQuorumResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks each broker of a running cluster. None of its requests changes anything. */
public final class ClusterSurvey {
    private static final int TOPICS_A_REQUEST = 500;
    private static final int FIRST_VERSION_WITH_FENCED = 2;

    private final Connector connector;

    public ClusterSurvey(ClientSecurity security) {
        this.connector = new Connector(security);
    }

    private record Overview(
            MetadataResponse metadata,
            SortedMap<String, Short> levels,
            List<ClusterFacts.Topic> topics,
            List<Integer> fenced) {}

    /** The settings of a cluster, and its present state. */
    public record Result(ClusterFacts facts, ClusterHealth health) {}

    /** @throws IOException when a part of the facts is missing; the message is for the user */
    public Result of(List<Endpoint> bootstrapServers) throws IOException, InterruptedException {
        Overview overview = connector.askAny(bootstrapServers, broker -> {
            if (broker.offered(ApiKey.METADATA).isEmpty()) {
                throw new IOException("this is a controller's port, and the check needs a broker's");
            }
            MetadataResponse metadata =
                    broker.ask(ApiKey.METADATA, new MetadataRequest().topics(null), MetadataResponse::read);
            return new Overview(metadata, levels(broker), topics(broker, metadata.topics()), fenced(broker));
        });
        SortedMap<Integer, ClusterFacts.Broker> brokers = new TreeMap<>();
        SortedMap<Integer, List<DescribeLogDirsResult>> folders = new TreeMap<>();
        SortedMap<Integer, String> silent = new TreeMap<>();
        List<Endpoint> reached = new ArrayList<>();
        for (var node : overview.metadata().brokers()) {
            Endpoint address = new Endpoint(node.host(), node.port());
            try {
                connector.askAny(List.of(address), broker -> {
                    reached.add(address);
                    brokers.put(node.nodeId(), describe(broker, node.nodeId()));
                    return folders.put(node.nodeId(), folders(broker));
                });
            } catch (IOException e) {
                if (reached.contains(address)) {
                    throw e;
                }
                // A broker that has died stays in the metadata until its session ends.
                silent.put(node.nodeId(), e.getMessage());
            }
        }
        if (reached.isEmpty() && !silent.isEmpty()) {
            throw new IOException(silent.firstEntry().getValue());
        }
        List<Finding> ofQuorum = overview.levels().containsKey(MetadataVersion.FEATURE)
                ? new QuorumCheck(() -> quorum(reached.isEmpty() ? bootstrapServers : reached), ClientClock.REAL)
                        .findings()
                : List.of();
        return new Result(
                new ClusterFacts(overview.levels(), List.copyOf(brokers.values()), overview.topics()),
                new ClusterHealth(overview.metadata(), overview.fenced(), silent, folders, ofQuorum));
    }

    private static List<Integer> fenced(BrokerConnection broker) throws IOException {
        if (!broker.offered(ApiKey.DESCRIBE_CLUSTER).contains(FIRST_VERSION_WITH_FENCED)) {
            return List.of();
        }
        DescribeClusterRequest request = new DescribeClusterRequest().includeFencedBrokers(true);
        return broker.ask(ApiKey.DESCRIBE_CLUSTER, request, DescribeClusterResponse::read).brokers().stream()
                .filter(each -> each.isFenced())
                .map(each -> each.brokerId())
                .toList();
    }

    private static List<DescribeLogDirsResult> folders(BrokerConnection broker) throws IOException {
        DescribeLogDirsResponse answer = broker.ask(
                ApiKey.DESCRIBE_LOG_DIRS,
                new DescribeLogDirsRequest().topics(List.of()),
                DescribeLogDirsResponse::read);
        if (answer.errorCode() != ErrorCode.NONE.code()) {
            throw new IOException("it answers " + ErrorCode.forCode(answer.errorCode())
                    + " for its data folders, which need the right Describe for the cluster");
        }
        return answer.results();
    }

    /** DescribeQuorum needs the same right as DescribeLogDirs, so each error here is the quorum's. */
    private Optional<DescribeQuorumResponse.PartitionData> quorum(List<Endpoint> brokers) throws IOException {
        DescribeQuorumRequest request = new DescribeQuorumRequest()
                .topics(List.of(new DescribeQuorumRequest.TopicData()
                        .topicName(TopicNames.METADATA_LOG)
                        .partitions(List.of(new DescribeQuorumRequest.PartitionData().partitionIndex(0)))));
        return connector.askAny(brokers, broker -> {
            try {
                return broker.ask(ApiKey.DESCRIBE_QUORUM, request, DescribeQuorumResponse::read).topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .filter(log -> log.errorCode() == ErrorCode.NONE.code() && log.leaderId() >= 0)
                        .findFirst();
            } catch (SocketTimeoutException brokerWaitsForController) {
                return Optional.empty();
            }
        });
    }

    private static SortedMap<String, Short> levels(BrokerConnection broker) throws IOException {
        ApiVersionsRequest request =
                new ApiVersionsRequest().clientSoftwareName("ottla").clientSoftwareVersion("1");
        SortedMap<String, Short> levels = new TreeMap<>();
        broker.ask(ApiKey.API_VERSIONS, request, ApiVersionsResponse::read)
                .finalizedFeatures()
                .forEach(feature -> levels.put(feature.name(), feature.maxVersionLevel()));
        return levels;
    }

    private static ClusterFacts.Broker describe(BrokerConnection broker, int id) throws IOException {
        String name = Integer.toString(id);
        return new ClusterFacts.Broker(
                id,
                broker.offered(ApiKey.FETCH),
                configs(broker, ConfigResource.Type.BROKER, List.of(name)).get(name));
    }

    private static List<ClusterFacts.Topic> topics(BrokerConnection broker, List<MetadataResponseTopic> listed)
            throws IOException {
        SortedMap<String, Integer> inSync = new TreeMap<>();
        listed.forEach(topic -> topic.partitions()
                .forEach(partition ->
                        inSync.merge(topic.name(), partition.isrNodes().size(), Math::min)));
        List<String> names = List.copyOf(inSync.keySet());
        List<ClusterFacts.Topic> topics = new ArrayList<>();
        for (int from = 0; from < names.size(); from += TOPICS_A_REQUEST) {
            List<String> some = names.subList(from, Math.min(names.size(), from + TOPICS_A_REQUEST));
            configs(broker, ConfigResource.Type.TOPIC, some).forEach((name, configs) -> {
                String key = "min.insync.replicas";
                int needed = Integer.parseInt(
                        configs.set().getOrDefault(key, configs.defaults().get(key)));
                topics.add(new ClusterFacts.Topic(name, inSync.get(name), needed, configs.set()));
            });
        }
        return topics;
    }

    /** The configurations by name. Topics that were deleted meanwhile are left out. */
    private static SortedMap<String, ClusterFacts.Configs> configs(
            BrokerConnection broker, ConfigResource.Type type, List<String> names) throws IOException {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .resources(names.stream()
                        .map(name -> new DescribeConfigsResource()
                                .resourceType(type.id())
                                .resourceName(name)
                                .configurationKeys(null))
                        .toList());
        SortedMap<String, ClusterFacts.Configs> byName = new TreeMap<>();
        for (DescribeConfigsResult result : broker.ask(ApiKey.DESCRIBE_CONFIGS, request, DescribeConfigsResponse::read)
                .results()) {
            ErrorCode error = ErrorCode.forCode(result.errorCode());
            if (error == ErrorCode.NONE) {
                byName.put(result.resourceName(), configs(type, result));
            } else if (error != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                throw new IOException("it answers " + error + " for the settings of "
                        + type.name().toLowerCase(Locale.ROOT) + " " + result.resourceName()
                        + ", which need the right DescribeConfigs");
            }
        }
        return byName;
    }

    private static ClusterFacts.Configs configs(ConfigResource.Type type, DescribeConfigsResult result) {
        ClusterFacts.Configs configs = new ClusterFacts.Configs(new TreeMap<>(), new TreeMap<>());
        for (var config : result.configs()) {
            boolean isSet = type == ConfigResource.Type.TOPIC
                    ? config.configSource() == ConfigSource.TOPIC.id()
                    : config.configSource() != ConfigSource.DEFAULT.id();
            if (config.value() != null) {
                (isSet ? configs.set() : configs.defaults()).put(config.name(), config.value());
            }
        }
        return configs;
    }
}
