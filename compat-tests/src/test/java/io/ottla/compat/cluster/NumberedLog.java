package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;

/**
 * Reads back what {@link NumberedRecords} has written to a topic.
 *
 * @param connection the settings by which a client connects to the cluster
 */
record NumberedLog(Map<String, Object> connection, String topic, int partitions) {
    private static final Duration READ_WITHIN = Duration.ofMinutes(3);

    NumberedLog(ProcessCluster cluster, String topic, int partitions) {
        this(cluster.connection(), topic, partitions);
    }

    /** Checks that each partition has all acknowledged numbers, each number once, and all in order. */
    void check(Map<Integer, List<Long>> acknowledged) {
        Map<Integer, List<Long>> written = read();
        written.forEach((partition, numbers) -> {
            assertThat(numbers).as("partition " + partition).isSorted().doesNotHaveDuplicates();
            List<Long> lost = new ArrayList<>(acknowledged.get(partition));
            lost.removeAll(Set.copyOf(numbers));
            assertThat(lost).as("lost in partition " + partition).isEmpty();
        });
        assertThat(written).hasSize(partitions);
    }

    /** The same check for the committed records. It first waits for the end of all transactions. */
    void checkCommitted(Map<Integer, List<Long>> acknowledged) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.put("isolation.level", "read_committed");
        NumberedLog committed = new NumberedLog(settings, topic, partitions);
        Await.until(
                READ_WITHIN,
                () -> "the end of the transactions in " + topic,
                () -> committed.ends().equals(ends()));
        committed.check(acknowledged);
    }

    /** The offset after the last record of each partition. */
    Map<TopicPartition, Long> ends() {
        try (Consumer<Long, Long> consumer = reader()) {
            return consumer.endOffsets(all());
        }
    }

    private Map<Integer, List<Long>> read() {
        Map<Integer, List<Long>> written = new HashMap<>();
        try (Consumer<Long, Long> consumer = reader()) {
            List<TopicPartition> all = all();
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Await.until(READ_WITHIN, () -> "all records", () -> {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> written.computeIfAbsent(record.partition(), any -> new ArrayList<>())
                                .add(record.value()));
                return all.stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition));
            });
        }
        return written;
    }

    private List<TopicPartition> all() {
        List<TopicPartition> all = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            all.add(new TopicPartition(topic, partition));
        }
        return all;
    }

    private Consumer<Long, Long> reader() {
        Map<String, Object> settings = new HashMap<>(connection);
        // Closing waits for the last fetch.
        settings.put("fetch.max.wait.ms", 50);
        return new KafkaConsumer<>(settings, new LongDeserializer(), new LongDeserializer());
    }
}
