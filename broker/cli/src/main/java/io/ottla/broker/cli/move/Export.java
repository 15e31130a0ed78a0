package io.ottla.broker.cli.move;

import io.ottla.broker.config.SettingsException;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.tier.export.KafkaSegmentTopic;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.ExportNote;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Creates the {@link KafkaSegmentTopic}, and waits until the leaders have filled it.
 *
 * @param keys a broker's settings, which may say how Kafka wants the topic
 */
public record Export(Bucket bucket, Map<String, String> keys, BrokerCalls calls, ClientClock clock) {
    private static final String OF_TOPIC = "rlmm.config.remote.log.metadata.topic.";
    private static final int PARTITIONS = 50;
    private static final int REPLICAS = 3;
    private static final int IN_SYNC_REPLICAS = 2;
    private static final int TIMEOUT_MS = 30_000;
    private static final long PATIENCE_MS = 120_000;
    private static final long PAUSE_MS = 500;

    /**
     * Returns the number of exported segments of each partition. A dry run exports none.
     *
     * @throws IOException with a message for the user, if Kafka must not start yet
     */
    public Map<RemotePartition, Integer> run(Consumer<String> say, boolean isDryRun)
            throws IOException, InterruptedException {
        MetadataResponse cluster = Topics.all(calls);
        if (!bucket.owner().equals(Optional.of(cluster.clusterId().strip()))) {
            throw new IOException("the bucket is not that of this cluster; check the store and rsm.config.key.prefix");
        }
        Uuid kafkasTopicId = findOrCreateTopic(cluster, isDryRun);
        Set<Uuid> live = cluster.topics().stream()
                .map(MetadataResponse.MetadataResponseTopic::topicId)
                .collect(Collectors.toSet());
        Map<RemotePartition, Integer> segments = new LinkedHashMap<>();
        for (Map.Entry<Uuid, String> topic : bucket.topics().entrySet()) {
            if (!live.contains(topic.getKey())) {
                say.accept("Not checked: " + topic.getValue() + "-" + topic.getKey()
                        + ", which is deleted or hidden from this user.");
                continue;
            }
            for (RemotePartition partition : bucket.partitions(topic.getValue(), topic.getKey())) {
                if (isDryRun) {
                    say.accept("Would export " + partition + ".");
                    continue;
                }
                segments.put(partition, await(new ExportNote(bucket, partition, kafkasTopicId)));
                say.accept("Exported " + partition + ". Segments: " + segments.get(partition));
            }
        }
        say.accept(
                isDryRun
                        ? "Would create " + KafkaSegmentTopic.NAME + " unless it exists. Nothing was changed."
                        : "Kafka can take over. The brokers keep " + KafkaSegmentTopic.NAME + " up to date.");
        return segments;
    }

    private Uuid findOrCreateTopic(MetadataResponse cluster, boolean isDryRun) throws IOException {
        for (var topic : cluster.topics()) {
            if (topic.name().equals(KafkaSegmentTopic.NAME)) {
                return topic.topicId();
            }
        }
        return createTopic(Math.min(REPLICAS, cluster.brokers().size()), isDryRun);
    }

    private Uuid createTopic(int defaultReplicas, boolean isDryRun) throws IOException {
        int replicas = number("replication.factor", defaultReplicas);
        int partitions = number("num.partitions", PARTITIONS);
        var configs = new TreeMap<>(Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1"));
        configs.put("min.insync.replicas", Integer.toString(number("min.isr", Math.min(IN_SYNC_REPLICAS, replicas))));
        var topic = new Topics.NewTopic(KafkaSegmentTopic.NAME, partitions, replicas, configs);
        var result = Topics.create(calls, topic.request(TIMEOUT_MS).validateOnly(isDryRun));
        if (result.error() == ErrorCode.INVALID_REPLICATION_FACTOR && defaultReplicas > 1) {
            // Some brokers are cordoned. A configured number fails again.
            return createTopic(defaultReplicas - 1, isDryRun);
        }
        return result.orThrow(refused -> "cannot create " + topic.name() + ": " + refused.reason())
                .topicId();
    }

    private int number(String name, int byDefault) {
        String text =
                keys.getOrDefault(OF_TOPIC + name, Integer.toString(byDefault)).strip();
        if (!text.matches("[1-9]\\d{0,3}")) {
            throw new SettingsException(OF_TOPIC + name + " must be a whole number from 1 to 9999");
        }
        return Integer.parseInt(text);
    }

    /** Returns the number of exported segments. */
    private int await(ExportNote note) throws IOException, InterruptedException {
        long endMs = clock.steadyMs() + PATIENCE_MS;
        RemoteCatalog catalog = RemoteCatalog.EMPTY;
        while (clock.steadyMs() < endMs) {
            int exported = note.read().size();
            if (exported > 0) {
                return exported;
            }
            catalog = bucket.list(note.partition(), catalog).catalog();
            if (catalog.segments().isEmpty()) {
                return 0;
            }
            clock.sleep(PAUSE_MS);
        }
        throw new IOException(
                note.partition() + " is not exported; check that its leader runs Ottla, and read that broker's log");
    }
}
