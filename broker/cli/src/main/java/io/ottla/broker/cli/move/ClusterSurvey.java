package io.ottla.broker.cli.move;

import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.connect.Surveyor;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.UnknownKeys;
import io.ottla.broker.mirror.transfer.Redpanda;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Durability;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Owners;
import io.ottla.broker.status.survey.Survey.Purpose;
import io.ottla.controller.configdef.ConfigSource;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Asks each broker of a running cluster. None of its requests changes anything. */
public final class ClusterSurvey {
    /** Nobody waits for this check, and a busy broker must not turn into an obstacle. */
    private static final int ANSWER_TIMEOUT_MS = 15_000;

    private final ClientSecurity security;
    private final Connector connector;

    public ClusterSurvey(ClientSecurity security) {
        this.security = security;
        this.connector = new Connector(security);
    }

    private record Overview(
            MetadataResponse metadata, SortedMap<String, Short> levels, List<ClusterFacts.Topic> topics) {}

    /** The settings of a cluster, and its present state. */
    public record Result(ClusterFacts facts, MetadataResponse metadata, ClusterState state) {}

    /** @throws IOException when a part of the facts is missing; the message is for the user */
    public Result of(List<PeerAddress> bootstrapServers) throws IOException, InterruptedException {
        Overview overview = connector.askAny(bootstrapServers, broker -> {
            if (broker.offered(ApiKey.METADATA).isEmpty()) {
                throw new IOException("this is a controller's port, and the check needs a broker's");
            }
            MetadataResponse metadata = Topics.all(broker);
            if (Redpanda.isCluster(metadata)) {
                throw new IOException(
                        "this cluster runs Redpanda, whose nodes Ottla cannot replace. Move by 'ottla mirror'; see docs/redpanda.md");
            }
            return new Overview(metadata, levels(broker), topics(broker, metadata.topics()));
        });
        ClusterState state = overview.levels().containsKey(MetadataVersion.FEATURE)
                ? new Surveyor(security, bootstrapServers, ANSWER_TIMEOUT_MS, ClientClock.REAL).survey(Purpose.STOP)
                : withZooKeeper(overview.metadata().clusterId());
        Set<Integer> running = state.runningIds();
        SortedMap<Integer, ClusterFacts.Broker> brokers = new TreeMap<>();
        for (var node : overview.metadata().brokers()) {
            // A silent broker is an obstacle. If all are silent, the first failure ends the check.
            if (running.isEmpty() || running.contains(node.nodeId())) {
                List<PeerAddress> address = List.of(new PeerAddress(node.host(), node.port()));
                brokers.put(node.nodeId(), connector.askAny(address, broker -> describe(broker, node.nodeId())));
            }
        }
        if (state.gaps().stream().anyMatch(gap -> gap.part() == Gap.Part.CLUSTER)) {
            throw new IOException("the log directories and the controllers need the right Describe for the cluster");
        }
        var facts = new ClusterFacts(overview.levels(), List.copyOf(brokers.values()), overview.topics());
        return new Result(facts, overview.metadata(), state);
    }

    /** Such a cluster is an obstacle in any state, and has no quorum to describe. */
    private static ClusterState withZooKeeper(String clusterId) {
        return new ClusterState(
                0,
                clusterId,
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                Durability.UNKNOWN,
                List.of(),
                Owners.NONE);
    }

    private static SortedMap<String, Short> levels(BrokerConnection broker) throws IOException {
        SortedMap<String, Short> levels = new TreeMap<>();
        Nodes.versions(broker)
                .finalizedFeatures()
                .forEach(feature -> levels.put(feature.name(), feature.maxVersionLevel()));
        return levels;
    }

    private static ClusterFacts.Broker describe(BrokerConnection broker, int id) throws IOException {
        var configs = configs(broker, List.of(ConfigResource.broker(id)));
        return new ClusterFacts.Broker(id, broker.offered(ApiKey.FETCH), configs.get(Integer.toString(id)));
    }

    private static List<ClusterFacts.Topic> topics(BrokerConnection broker, List<MetadataResponseTopic> listed)
            throws IOException {
        SortedMap<String, Integer> inSync = new TreeMap<>();
        listed.forEach(topic -> topic.partitions()
                .forEach(partition ->
                        inSync.merge(topic.name(), partition.isrNodes().size(), Math::min)));
        List<ClusterFacts.Topic> topics = new ArrayList<>();
        configs(broker, inSync.keySet().stream().map(ConfigResource::topic).toList())
                .forEach((name, configs) -> {
                    String key = "min.insync.replicas";
                    int needed = Integer.parseInt(
                            configs.set().getOrDefault(key, configs.defaults().getOrDefault(key, "1")));
                    topics.add(new ClusterFacts.Topic(name, inSync.get(name), needed, configs.set()));
                });
        return topics;
    }

    /** The configurations by name. Topics that were deleted meanwhile are left out. */
    private static SortedMap<String, ClusterFacts.Configs> configs(BrokerCalls broker, List<ConfigResource> resources)
            throws IOException {
        SortedMap<String, ClusterFacts.Configs> byName = new TreeMap<>();
        for (var reply : Configs.describe(broker, resources, null)) {
            ConfigResource resource = reply.value().resource();
            if (reply.error() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                byName.put(
                        resource.name(),
                        configs(reply.orThrow(refused -> "it responds with " + refused.error() + " for the settings of "
                                + resource.type().name().toLowerCase(Locale.ROOT) + " " + resource.name()
                                + ", which need the right DescribeConfigs")));
            }
        }
        return byName;
    }

    private static ClusterFacts.Configs configs(Configs.Described found) {
        Predicate<DescribeConfigsResourceResult> isSet = found.resource().type() == ConfigResource.Type.TOPIC
                ? found::isOwn
                : config -> config.configSource() != ConfigSource.DEFAULT.id();
        Map<String, String> set = new TreeMap<>(found.values(isSet));
        Set<String> dynamicKeys = new TreeSet<>();
        for (DescribeConfigsResourceResult entry : found.entries()) {
            if (entry.configSource() == ConfigSource.DYNAMIC_BROKER.id()
                    || entry.configSource() == ConfigSource.DYNAMIC_DEFAULT_BROKER.id()) {
                dynamicKeys.add(entry.name());
            }
            if (isSet.test(entry) && !UnknownKeys.isKnown(entry.name())) {
                set.putIfAbsent(entry.name(), "");
            }
        }
        return new ClusterFacts.Configs(set, found.values(isSet.negate()), dynamicKeys);
    }
}
