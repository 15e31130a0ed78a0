package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.Target;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transactions span partitions of several brokers, whichever broker coordinates them. */
@Tag("long")
class TransactionsTest {
    private static final String TOPIC = "numbers";
    private static final int PARTITIONS = 6;

    /**
     * {@code __transaction_state} has 4 partitions in these tests, and each broker leads at least one. Each producer
     * belongs to a different partition, so each broker coordinates transactions.
     */
    private static final int PRODUCERS = 4;

    @TempDir
    private Path folder;

    /**
     * Runs a committed transaction, then an aborted transaction. Each writes a record to every partition, and commits
     * an offset for a group.
     */
    private static void write(Target node, int id) {
        try (Producer<String, String> producer = Clients.producer(node, Map.of("transactional.id", "id-" + id));
                Consumer<String, String> group = Clients.consumer(node, Map.of("group.id", "group-" + id))) {
            producer.initTransactions();
            for (boolean committed : new boolean[] {true, false}) {
                producer.beginTransaction();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    producer.send(new ProducerRecord<>(TOPIC, partition, null, committed ? "committed" : "aborted"));
                }
                producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(committed ? 1 : 2)),
                        group.groupMetadata());
                if (committed) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
    }

    @Test
    void transactionsEndOnAllBrokers() throws Exception {
        try (ProcessCluster cluster =
                Clusters.ofThree(folder).quorum(Quorum.STATIC).start()) {
            Target node = cluster.node(1);
            Clients.createTopic(node, TOPIC, PARTITIONS, Map.of());
            for (int id = 0; id < PRODUCERS; id++) {
                write(node, id);
            }

            try (Consumer<String, String> consumer = Clients.consumer(
                    node, Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"))) {
                consumer.assign(IntStream.range(0, PARTITIONS)
                        .mapToObj(partition -> new TopicPartition(TOPIC, partition))
                        .toList());
                List<ConsumerRecord<String, String>> records = Clients.poll(consumer, PARTITIONS * PRODUCERS);
                assertThat(records).extracting(ConsumerRecord::value).containsOnly("committed");
            }
            try (Admin admin = Clients.admin(node)) {
                for (int id = 0; id < PRODUCERS; id++) {
                    Map<TopicPartition, OffsetAndMetadata> offsets = Clients.get(
                            admin.listConsumerGroupOffsets("group-" + id).partitionsToOffsetAndMetadata());
                    assertThat(offsets.get(new TopicPartition(TOPIC, 0)).offset())
                            .isEqualTo(1);
                }
            }
        }
    }
}
