package io.ottla.broker.cli.report;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.configdef.ConfigSource;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The parts that brokers tell: versions, features, settings and partitions.
 *
 * @param each asks a broker by its id, and does not wait twice for one that hangs
 */
public record ClusterParts(BrokerCalls any, BrokerCalls each) {
    public void addTo(Archive archive) throws IOException, InterruptedException {
        Optional<MetadataResponse> found = archive.attempt("brokers and topics", () -> Topics.all(any));
        if (found.isEmpty()) {
            return;
        }
        MetadataResponse cluster = found.get();
        archive.add("topics/partitions.txt", () -> partitions(cluster));
        archive.add("topics/settings.txt", () -> topicSettings(cluster));
        for (var broker : cluster.brokers()) {
            int id = broker.nodeId();
            archive.add("brokers/" + id + "/versions.txt", () -> versions(Nodes.versions(each.preferring(id))));
            archive.add("brokers/" + id + "/settings.txt", () -> brokerSettings(id));
        }
    }

    private static List<String> versions(ApiVersionsResponse broker) {
        List<String> lines = new ArrayList<>();
        broker.finalizedFeatures()
                .forEach(it -> lines.add("feature " + it.name() + " is at level " + it.maxVersionLevel()));
        broker.supportedFeatures()
                .forEach(it -> lines.add("supports " + it.name() + " " + it.minVersion() + " to " + it.maxVersion()));
        broker.apiKeys()
                .forEach(it ->
                        lines.add("supports API " + it.apiKey() + " " + it.minVersion() + " to " + it.maxVersion()));
        return lines;
    }

    private static List<String> partitions(MetadataResponse cluster) {
        List<String> lines = new ArrayList<>(List.of("cluster " + cluster.clusterId()));
        Topics.partitions(cluster)
                .forEach((name, it) -> lines.add(name + " leader " + it.leaderId() + " epoch " + it.leaderEpoch()
                        + " replicas " + it.replicaNodes() + " in sync " + it.isrNodes() + " offline "
                        + it.offlineReplicas()));
        return lines;
    }

    private List<String> brokerSettings(int id) throws IOException {
        Configs.Described settings = Configs.describe(each, List.of(ConfigResource.broker(id)), null)
                .getFirst()
                .orThrow(Reply::reason);
        return lines(settings, entry -> entry.configSource() != ConfigSource.DEFAULT.id());
    }

    private List<String> topicSettings(MetadataResponse cluster) throws IOException {
        List<ConfigResource> topics = cluster.topics().stream()
                .map(topic -> ConfigResource.topic(topic.name()))
                .sorted()
                .toList();
        List<String> lines = new ArrayList<>();
        for (Reply<Configs.Described> reply : Configs.describe(any, topics, null)) {
            Configs.Described topic = reply.value();
            lines.add("[" + topic.resource().name() + "]");
            lines.addAll(
                    reply.isOk()
                            ? lines(topic, topic::isOwn)
                            : List.of("# missing: " + reply.error().text()));
        }
        return lines;
    }

    private static List<String> lines(Configs.Described settings, Predicate<DescribeConfigsResourceResult> isWanted) {
        Map<String, String> values = new HashMap<>();
        settings.entries().stream().filter(isWanted).forEach(entry -> values.put(entry.name(), entry.value()));
        return SettingLines.of(values);
    }
}
