package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The coordinators of groups and transactions move between Kafka and Ottla. The clients use two partitions. Kafka leads
 * one partition, and Ottla the other.
 */
@Tag("long")
class MixedCoordinatorsTest extends OnMixedClusters {
    private static final List<Integer> MOVES = List.of(KAFKA, OTTLA, KAFKA);
    private static final TopicPartition GROUPS = new TopicPartition("__consumer_offsets", 0);
    private static final TopicPartition TRANSACTIONS = new TopicPartition("__transaction_state", 0);
    private static final Duration DONE_WITHIN = Duration.ofMinutes(2);

    private String topic;
    private TopicPartition onKafka;
    private TopicPartition onOttla;

    @BeforeEach
    void createTopic() throws ExecutionException, InterruptedException {
        topic = createTopic(Map.of(0, List.of(KAFKA, OTTLA), 1, List.of(OTTLA, KAFKA)), Map.of());
        onKafka = new TopicPartition(topic, 0);
        onOttla = new TopicPartition(topic, 1);
    }

    @Test
    void groupsKeepTheirOffsetsWhenTheirCoordinatorMoves() throws Exception {
        Map<String, Object> connection = cluster.connection();
        List<String> groups = List.of("classic-" + topic, "consumer-" + topic);
        try (NumberedRecords records = new NumberedRecords(connection, topic, 2, NumberedRecords.PATIENT);
                GroupMember one = new GroupMember(connection, topic, groups.get(0), "classic");
                GroupMember two = new GroupMember(connection, topic, groups.get(0), "classic");
                GroupMember three = new GroupMember(connection, topic, groups.get(1), "consumer");
                GroupMember four = new GroupMember(connection, topic, groups.get(1), "consumer")) {
            awaitCommits(groups, Map.of());
            for (int coordinator : MOVES) {
                Map<TopicPartition, OffsetAndMetadata> kept =
                        Map.of(onKafka, new OffsetAndMetadata(coordinator, "before " + coordinator));
                Clients.get(
                        admin.alterConsumerGroupOffsets("kept-" + topic, kept).all());
                Map<String, Map<TopicPartition, Long>> before = offsets(groups);
                replicas.lead(GROUPS, coordinator);
                assertThat(Clients.get(
                                admin.listConsumerGroupOffsets("kept-" + topic).partitionsToOffsetAndMetadata()))
                        .isEqualTo(kept);
                awaitCommits(groups, before);
                awaitCoordinator(groups, coordinator);
            }
            Map<Integer, List<Long>> acknowledged = records.end();
            new NumberedLog(connection, topic, 2).check(acknowledged);
        }
        replicas.awaitEqualLogs(GROUPS);
    }

    /** Waits until each group has committed a higher offset for both partitions. No offset may go back. */
    private void awaitCommits(List<String> groups, Map<String, Map<TopicPartition, Long>> before) {
        Await.until(DONE_WITHIN, () -> "more than " + before + ", not " + offsets(groups), () -> {
            Map<String, Map<TopicPartition, Long>> now = offsets(groups);
            boolean isMore = true;
            for (String group : groups) {
                for (TopicPartition partition : List.of(onKafka, onOttla)) {
                    long last = before.getOrDefault(group, Map.of()).getOrDefault(partition, 0L);
                    long offset = now.get(group).getOrDefault(partition, 0L);
                    assertThat(offset).as(group + " at " + partition).isGreaterThanOrEqualTo(last);
                    isMore &= offset > last;
                }
            }
            return isMore;
        });
    }

    private Map<String, Map<TopicPartition, Long>> offsets(List<String> groups) {
        Map<String, Map<TopicPartition, Long>> all = new HashMap<>();
        for (String group : groups) {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            Clients.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                    .forEach((partition, offset) -> offsets.put(partition, offset.offset()));
            all.put(group, offsets);
        }
        return all;
    }

    /** Waits until the groups are stable with their two members, and {@code broker} coordinates them. */
    private void awaitCoordinator(List<String> groups, int broker) {
        Await.until(
                DONE_WITHIN,
                () -> broker + " to coordinate stable groups: "
                        + Clients.get(admin.describeConsumerGroups(groups).all()),
                () -> Clients.get(admin.describeConsumerGroups(groups).all()).values().stream()
                        .allMatch(group -> group.coordinator().id() == broker
                                && group.groupState() == GroupState.STABLE
                                && group.members().size() == 2));
    }

    @Test
    void openTransactionsCanEndAfterTheirCoordinatorMoves() throws Exception {
        List<String> committed = new ArrayList<>();
        try (Producer<String, String> committing = transactional("committing", 60_000);
                Producer<String, String> aborting = transactional("aborting", 60_000)) {
            for (int coordinator : MOVES) {
                String value = committed.size() + ", before " + coordinator;
                begin(committing, "committed " + value);
                begin(aborting, "aborted " + value);
                try (Producer<String, String> leaving = transactional("leaving", 5_000)) {
                    begin(leaving, "abandoned " + value);
                    replicas.lead(TRANSACTIONS, coordinator);
                    leaving.close(Duration.ZERO);
                }
                committing.commitTransaction();
                aborting.abortTransaction();
                committed.add("committed " + value);
                for (Target node : cluster.nodes()) {
                    assertThat(committedValues(node, onKafka)).isEqualTo(committed);
                    assertThat(committedValues(node, onOttla)).isEqualTo(committed);
                }
                assertThat(Clients.get(admin.listConsumerGroupOffsets("group-" + topic)
                                        .partitionsToOffsetAndMetadata())
                                .get(onKafka)
                                .metadata())
                        .isEqualTo("committed " + value);
            }
        }
        for (TopicPartition partition : List.of(onKafka, onOttla, TRANSACTIONS)) {
            replicas.awaitEqualLogs(partition);
        }
    }

    private Producer<String, String> transactional(String id, int timeoutMs) {
        Producer<String, String> producer = Clients.producer(
                node(1),
                Map.of(
                        "transactional.id",
                        id + "-" + topic,
                        "transaction.timeout.ms",
                        timeoutMs,
                        "max.block.ms",
                        120_000));
        producer.initTransactions();
        return producer;
    }

    /** Begins a transaction. Writes a record to each partition, and commits an offset for a group. */
    private void begin(Producer<String, String> producer, String value)
            throws ExecutionException, InterruptedException {
        producer.beginTransaction();
        for (int partition = 0; partition < 2; partition++) {
            producer.send(new ProducerRecord<>(topic, partition, null, value)).get();
        }
        producer.sendOffsetsToTransaction(Map.of(onKafka, new OffsetAndMetadata(1, value)), group());
    }

    private ConsumerGroupMetadata group() {
        try (Consumer<String, String> consumer = Clients.consumer(node(1), Map.of("group.id", "group-" + topic))) {
            return consumer.groupMetadata();
        }
    }

    /** Waits until no transaction is open in the partition, and returns the records that were committed. */
    private List<String> committedValues(Target node, TopicPartition partition) {
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> consumer =
                Clients.consumer(node, Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"))) {
            long end = Clients.get(admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                            .partitionResult(partition))
                    .offset();
            consumer.assign(List.of(partition));
            Await.until(DONE_WITHIN, () -> partition + " to be read to " + end + ", not " + values, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return consumer.position(partition) >= end;
            });
        }
        return values;
    }
}
