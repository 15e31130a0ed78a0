package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ottla and Kafka copy partitions from each other. {@code -Dcluster.kills=100} sets the number of killed brokers. */
@Tag("long")
class MixedReplicationTest extends OnMixedClusters {
    private static final int KILLS = Integer.getInteger("cluster.kills", 2);
    private static final Duration DONE_WITHIN = Duration.ofMinutes(2);
    private static final Map<Integer, List<Integer>> ON_BOTH = Map.of(0, List.of(KAFKA, OTTLA));

    @Test
    void logsAreEqualByteForByte() throws Exception {
        List<TopicPartition> partitions = List.of(
                new TopicPartition(createTopic(ON_BOTH, Map.of("segment.bytes", "1048576")), 0),
                new TopicPartition(createTopic(ON_BOTH, Map.of("message.timestamp.type", "LogAppendTime")), 0));
        int written = 0;
        for (int leader : List.of(KAFKA, OTTLA, KAFKA)) {
            written++;
            for (TopicPartition partition : partitions) {
                replicas.lead(partition, leader);
                writeAllKinds(node(leader), partition);
                replicas.awaitEqualLogs(partition);
                assertThat(committed(node(leader), partition)).isEqualTo(Collections.nCopies(written, "true"));
            }
        }
    }

    /** Writes batches of each compression, some of them large, and a committed and an aborted transaction. */
    private static void writeAllKinds(Target node, TopicPartition partition) {
        for (String compression : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            try (Producer<String, String> producer =
                    Clients.producer(node, Map.of("compression.type", compression, "linger.ms", 5))) {
                for (int record = 0; record < 300; record++) {
                    String value = record % 100 == 0 ? "x".repeat(200_000) : "value " + record;
                    producer.send(new ProducerRecord<>(partition.topic(), 0, "key " + record, value));
                }
            }
        }
        try (Producer<String, String> producer =
                Clients.producer(node, Map.of("transactional.id", "writer-of-" + partition))) {
            producer.initTransactions();
            for (boolean isCommitted : new boolean[] {true, false}) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(partition.topic(), 0, "transaction", Boolean.toString(isCommitted)));
                if (isCommitted) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
    }

    /** The transactional records that a client with the isolation level {@code read_committed} gets. */
    private static List<String> committed(Target node, TopicPartition partition) {
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> consumer =
                Clients.consumer(node, Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"))) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            Await.until(DONE_WITHIN, () -> "records up to " + end, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> {
                    if (record.key().equals("transaction")) {
                        values.add(record.value());
                    }
                });
                return consumer.position(partition) >= end;
            });
        }
        return values;
    }

    @Test
    void acknowledgedRecordsAreKeptWhileBrokersAreKilled() throws Exception {
        List<Integer> all = List.of(1, 2, 3);
        String topic = createTopic(Map.of(0, all, 1, all, 2, all), Map.of("min.insync.replicas", "2"));
        TopicPartition moved = new TopicPartition(topic, 2);
        Map<Integer, List<Long>> acknowledged;
        try (NumberedRecords records = new NumberedRecords(cluster.connection(), topic, 3, NumberedRecords.PATIENT)) {
            for (int kill = 0; kill < KILLS; kill++) {
                int killed = kill % 2 == 0 ? OTTLA : KAFKA;
                replicas.lead(new TopicPartition(topic, 0), killed);
                replicas.lead(new TopicPartition(topic, 1), otherThan(killed));
                replicas.move(moved, List.of(otherThan(killed), 1));
                awaitWrites(records);
                node(killed).kill();
                awaitWrites(records);
                node(killed).start();
                replicas.move(moved, List.of(killed, 1));
            }
            awaitWrites(records);
            acknowledged = records.end();
        }
        new NumberedLog(cluster.connection(), topic, 3).check(acknowledged);
        for (int partition = 0; partition < 3; partition++) {
            replicas.awaitEqualLogs(new TopicPartition(topic, partition));
        }
    }

    private static void awaitWrites(NumberedRecords records) {
        long sinceNanos = System.nanoTime();
        for (int partition = 0; partition < 3; partition++) {
            records.awaitNext(partition, sinceNanos);
        }
    }

    /**
     * A leader dies with records that its follower does not have. The follower then leads, and writes other records.
     * Meanwhile, all records of a second topic are deleted.
     */
    @Test
    void aFormerLeaderAdoptsTheLogOfTheNewLeader() throws Exception {
        TopicPartition cut = new TopicPartition(createTopic(ON_BOTH, Map.of()), 0);
        TopicPartition deleted = new TopicPartition(createTopic(ON_BOTH, Map.of()), 0);
        for (int leader : List.of(KAFKA, OTTLA)) {
            Target dying = node(leader);
            Target other = node(otherThan(leader));
            replicas.lead(cut, leader);
            write(dying, cut, "kept", "all");
            write(dying, deleted, "deleted", "all");
            try (Producer<String, String> producer = producer(dying, "1")) {
                // A producer asks any broker for metadata, and would wait for the frozen one.
                producer.partitionsFor(cut.topic());
                other.signal("STOP");
                write(producer, cut, "lost");
            }
            dying.kill();
            assertThat(Replicas.bytes(dying, cut)).hasSizeGreaterThan(Replicas.bytes(other, cut).length);
            other.signal("CONT");
            write(other, cut, "after", "1");
            write(other, deleted, "deleted", "1");
            awaitFencing(other);
            long end = offset(deleted, OffsetSpec.latest());
            Clients.get(admin.deleteRecords(Map.of(deleted, RecordsToDelete.beforeOffset(end)))
                    .all());
            dying.start();
            replicas.awaitEqualLogs(cut);
            replicas.lead(deleted, leader);
            assertThat(offset(deleted, OffsetSpec.earliest())).isEqualTo(end);
        }
    }

    /** Until the leader knows that the dead broker is fenced, a deletion would wait for it. See FINDINGS.md. */
    private void awaitFencing(Target leader) {
        MetadataRequestData request = new MetadataRequestData().setTopics(List.of());
        Await.until(DONE_WITHIN, () -> "the dead broker to be fenced", () -> {
            Object[] brokers = OneNode.ask(leader, ApiKeys.METADATA, request).getArray("brokers");
            return brokers.length < cluster.nodes().size();
        });
    }

    private long offset(TopicPartition partition, OffsetSpec spec) {
        return Clients.get(admin.listOffsets(Map.of(partition, spec)).partitionResult(partition))
                .offset();
    }

    private static Producer<String, String> producer(Target node, String acks) {
        return Clients.producer(node, Map.of("acks", acks, "enable.idempotence", false));
    }

    private static void write(Target node, TopicPartition partition, String value, String acks)
            throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer = producer(node, acks)) {
            write(producer, partition, value);
        }
    }

    /** Writes ten batches, each after the answer to the one before. */
    private static void write(Producer<String, String> producer, TopicPartition partition, String value)
            throws ExecutionException, InterruptedException {
        for (int batch = 0; batch < 10; batch++) {
            producer.send(new ProducerRecord<>(partition.topic(), 0, null, value + " " + batch))
                    .get();
        }
    }
}
