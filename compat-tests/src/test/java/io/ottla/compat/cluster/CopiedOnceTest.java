package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Several {@link Copier} processes copy a topic in transactions. Meanwhile, brokers, coordinators and the active
 * controller are killed or stopped. Each record arrives exactly once, and in order.
 */
@Tag("long")
class CopiedOnceTest {
    private static final int PARTITIONS = 3;
    /** The number of records in each partition for each outage. */
    private static final int RECORDS_AN_OUTAGE = 400;

    private static final Duration COPIED_WITHIN = Duration.ofMinutes(5);

    @TempDir
    private Path folder;

    /**
     * @param asGroup whether the consumer group assigns the partitions to the copiers. If not, each copier has a fixed
     *     partition
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void eachRecordIsCopiedOnceAndInOrder(boolean asGroup, TestReporter reporter) throws Exception {
        int records = RECORDS_AN_OUTAGE * (Outages.COUNT + 1);
        List<Copier> copiers = new ArrayList<>();
        try (ProcessCluster cluster = Clusters.startReplicated(folder);
                Admin admin = cluster.admin()) {
            Clients.createTopic(cluster.node(1), "input", PARTITIONS, Map.of());
            Clients.createTopic(cluster.node(1), "output", PARTITIONS, Map.of());
            fill(cluster, records);
            for (int partition = 0; partition < PARTITIONS; partition++) {
                copiers.add(copier(cluster, partition, asGroup));
            }
            Outages outages = new Outages(cluster, reporter);
            for (int outage = 1; outage <= Outages.COUNT; outage++) {
                awaitCopied(admin, copiers, (long) outage * RECORDS_AN_OUTAGE * PARTITIONS - RECORDS_AN_OUTAGE);
                Runnable end = outages.begin();
                if (outages.random().nextInt(4) == 0) {
                    copiers.get(outages.random().nextInt(PARTITIONS)).replace();
                }
                awaitCopied(admin, copiers, (long) outage * RECORDS_AN_OUTAGE * PARTITIONS);
                end.run();
            }
            Await.until(
                    COPIED_WITHIN,
                    () -> "the copiers to end; copied are " + copied(admin) + written(copiers),
                    () -> copiers.stream().allMatch(Copier::hasFinished));
            assertCopied(cluster, records);
        } finally {
            copiers.forEach(Copier::close);
        }
    }

    private static void fill(ProcessCluster cluster, int records) {
        try (Producer<String, String> producer = Clients.producer(cluster.node(1), Map.of())) {
            for (int number = 0; number < records; number++) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    var unused =
                            producer.send(new ProducerRecord<>("input", partition, null, Integer.toString(number)));
                }
            }
        }
    }

    private Copier copier(ProcessCluster cluster, int partition, boolean asGroup) {
        List<String> arguments = new ArrayList<>(List.of(
                "--input-topic",
                "input",
                "--input-partition",
                Integer.toString(partition),
                "--output-topic",
                "output",
                "--consumer-group",
                "copiers",
                "--transaction-size",
                "10",
                "--use-group-metadata"));
        if (asGroup) {
            arguments.add("--group-mode");
        }
        return new Copier(cluster, "copier-" + partition, arguments, folder);
    }

    private static void awaitCopied(Admin admin, List<Copier> copiers, long count) {
        Await.until(
                COPIED_WITHIN,
                () -> count + " copied records; they are " + copied(admin) + written(copiers),
                () -> copied(admin) >= count || copiers.stream().allMatch(Copier::hasFinished));
    }

    /** The number of records before the group's committed offsets; 0 while no coordinator answers. */
    private static long copied(Admin admin) {
        try {
            return admin.listConsumerGroupOffsets("copiers").partitionsToOffsetAndMetadata().get().values().stream()
                    .mapToLong(committed -> committed == null ? 0 : committed.offset())
                    .sum();
        } catch (ExecutionException | InterruptedException e) {
            return 0;
        }
    }

    private static String written(List<Copier> copiers) {
        return copiers.stream().map(Copier::written).reduce("\n", String::concat);
    }

    private static void assertCopied(ProcessCluster cluster, int records) {
        List<String> expected =
                IntStream.range(0, records).mapToObj(Integer::toString).toList();
        Map<Integer, List<String>> copied = new HashMap<>();
        try (Consumer<String, String> consumer = Clients.consumer(
                cluster.node(1), Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"))) {
            List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> new TopicPartition("output", partition))
                    .toList();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    copied.computeIfAbsent(record.partition(), any -> new ArrayList<>())
                            .add(record.value());
                }
            }
        }
        assertThat(copied.keySet()).hasSize(PARTITIONS);
        copied.forEach((partition, values) ->
                assertThat(values).as("output of partition " + partition).containsExactlyElementsOf(expected));
    }
}
