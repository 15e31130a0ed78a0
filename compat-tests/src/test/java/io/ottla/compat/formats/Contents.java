package io.ottla.compat.formats;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Everything that clients can see of a broker's topics, records and configurations. It must be the same when another
 * broker uses the data folder.
 *
 * @param clusterId the cluster's id
 * @param topics the topics, with their names as keys
 * @param configs the configurations that belong to no topic, and the quotas and credentials of clients
 */
record Contents(String clusterId, Map<String, Topic> topics, ClusterConfigs configs) {
    private static final Duration READ_WITHIN = Duration.ofSeconds(60);

    /** A topic: its id, its own configs, and the first offset and the records of each partition. */
    record Topic(String id, Map<String, String> configs, List<Long> firstOffsets, List<List<String>> records) {}

    static Contents of(Target target) {
        try (Admin admin = Clients.admin(target)) {
            Map<String, TopicDescription> described = Clients.get(
                    admin.describeTopics(Clients.get(admin.listTopics().names()))
                            .allTopicNames());
            Map<TopicPartition, Reading> read = read(target, partitions(described));
            Map<String, Topic> topics = new TreeMap<>();
            described.forEach((name, topic) -> {
                List<Reading> readings =
                        partitions(Map.of(name, topic)).stream().map(read::get).toList();
                topics.put(
                        name,
                        new Topic(
                                topic.topicId().toString(),
                                ClusterConfigs.setConfigs(admin, new ConfigResource(ConfigResource.Type.TOPIC, name)),
                                readings.stream().map(Reading::firstOffset).toList(),
                                readings.stream().map(Reading::records).toList()));
            });
            return new Contents(Clients.get(admin.describeCluster().clusterId()), topics, ClusterConfigs.of(admin));
        }
    }

    private static List<TopicPartition> partitions(Map<String, TopicDescription> topics) {
        List<TopicPartition> partitions = new ArrayList<>();
        topics.forEach((name, topic) ->
                topic.partitions().forEach(each -> partitions.add(new TopicPartition(name, each.partition()))));
        return partitions;
    }

    /** The first offset and the records of a partition. */
    private record Reading(long firstOffset, List<String> records) {}

    /** Reads the committed records of all partitions together. One by one, each partition would take half a second. */
    private static Map<TopicPartition, Reading> read(Target target, List<TopicPartition> partitions) {
        Map<TopicPartition, Reading> read = new HashMap<>();
        try (Consumer<String, String> consumer =
                Clients.consumer(target, Map.of("isolation.level", "read_committed"))) {
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            consumer.assign(partitions);
            consumer.beginningOffsets(partitions).forEach((partition, first) -> {
                consumer.seek(partition, first);
                read.put(partition, new Reading(first, new ArrayList<>()));
            });
            Await.until(READ_WITHIN, () -> "all records up to " + ends, () -> {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    read.get(new TopicPartition(record.topic(), record.partition()))
                            .records()
                            .add(text(record));
                }
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return read;
    }

    private static String text(ConsumerRecord<String, String> record) {
        List<String> headers = StreamSupport.stream(record.headers().spliterator(), false)
                .map(h -> h.key() + "=" + (h.value() == null ? "null" : new String(h.value(), StandardCharsets.UTF_8)))
                .toList();
        return String.join(
                " ",
                Arrays.asList(
                        Long.toString(record.offset()),
                        record.timestampType() + "@" + record.timestamp(),
                        "epoch " + record.leaderEpoch().orElse(-1),
                        headers.toString(),
                        record.key(),
                        record.value()));
    }
}
