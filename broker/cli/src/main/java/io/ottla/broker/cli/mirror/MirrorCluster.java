package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.MirrorField;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.mirror.report.SourceReport;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The cluster that has the mirrors. A request may be repeated after any {@link IOException} but a refusal. For one thread. */
public record MirrorCluster(BrokerCalls calls, ClientClock clock) {
    static final long POLL_MS = 200;
    private static final long PATIENCE_MS = 60_000;

    /** A promotion writes a record for each partition, and the controller takes up to 10,000 at once. */
    private static final int RECORDS_OF_REQUEST_MAX = 9_000;

    private static final List<String> KEYS = List.of(
            OttlaConfigKeys.MIRROR_SOURCE,
            OttlaConfigKeys.MIRROR_STATE,
            OttlaConfigKeys.MIRROR_STOPPED,
            OttlaConfigKeys.MIRROR_FORKS,
            OttlaConfigKeys.DELIVERY_DELAY_MS);

    /** @param delayMs the time for which the topic hides new records from consumers */
    record Topic(String name, int partitions, TopicMirror mirror, long delayMs) {
        /** The time for which the source may hide new records from this mirror. */
        long hiddenMs(Map<TopicPartition, PartitionReport> reports) {
            boolean copiesWaiting = IntStream.range(0, partitions)
                    .mapToObj(partition -> reports.get(new TopicPartition(name, partition)))
                    .allMatch(report -> report != null && report.copiesWaiting());
            return copiesWaiting ? 0 : delayMs;
        }
    }

    /** All topics that are or were mirrors, and that the user may see, in the order of their names. */
    List<Topic> topics() throws IOException {
        Map<String, Integer> sizes = new TreeMap<>();
        Topics.all(calls)
                .topics()
                .forEach(topic -> sizes.put(topic.name(), topic.partitions().size()));
        List<Topic> topics = new ArrayList<>();
        for (var reply : Configs.describe(
                calls, sizes.keySet().stream().map(ConfigResource::topic).toList(), KEYS)) {
            String name = reply.value().resource().name();
            Map<String, String> keys = reply.value().values();
            long delayMs = Long.parseLong(keys.getOrDefault(OttlaConfigKeys.DELIVERY_DELAY_MS, "0"));
            TopicMirror.of(keys)
                    .filter(mirror -> !mirror.isRestore())
                    .ifPresent(mirror -> topics.add(new Topic(name, sizes.get(name), mirror, delayMs)));
        }
        return topics;
    }

    Survey survey() throws IOException {
        return survey(MirrorField.Extras.NONE);
    }

    Survey survey(MirrorField.Extras extras) throws IOException {
        MetadataResponse metadata = Topics.all(calls);
        Map<Integer, List<SourceReport>> byBroker = new TreeMap<>();
        for (var broker : metadata.brokers()) {
            try {
                byBroker.put(broker.nodeId(), MirrorField.reports(calls.preferring(broker.nodeId()), extras));
            } catch (IOException silent) {
                // Its partitions have no report.
            }
        }
        return new Survey(metadata, byBroker);
    }

    /** Changes the state of all topics by one decision of the controller, unless they have too many partitions. */
    void move(List<Topic> topics, TopicMirror.State state) throws IOException {
        var edit = List.of(Configs.Edit.SET.of(OttlaConfigKeys.MIRROR_STATE, state.id()));
        for (List<Topic> some : Parts.ofWeight(RECORDS_OF_REQUEST_MAX, topics, topic -> 1L + topic.partitions())) {
            Map<ConfigResource, List<IncrementalAlterConfigsRequest.AlterableConfig>> edits = new LinkedHashMap<>();
            some.forEach(topic -> edits.put(ConfigResource.topic(topic.name()), edit));
            for (var reply : Configs.changeAll(calls, edits, false).entrySet()) {
                check("change the topic " + reply.getKey().name(), reply.getValue());
            }
        }
    }

    /** Changes the dynamic settings of all brokers. */
    void configure(List<IncrementalAlterConfigsRequest.AlterableConfig> edits) throws IOException {
        check("change the cluster's settings", Configs.change(calls, ConfigResource.CLUSTER_DEFAULT, edits, false));
    }

    static <T> T check(String action, Reply<T> reply) throws IOException {
        if (reply.isForbidden()) {
            throw new LastingException("cannot " + action + " (" + reply.reason()
                    + "); the user needs AlterConfigs on the cluster and on the topics");
        }
        return LastingException.check(action, reply);
    }

    /** Repeats requests for up to a minute, until they succeed. */
    void patiently(Patience.Action requests) throws IOException, InterruptedException {
        new Patience(clock, PATIENCE_MS).insist(requests);
    }
}
