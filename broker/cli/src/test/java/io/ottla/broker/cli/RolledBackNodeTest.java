package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A single node has no other controller to hear after {@code ottla repair rolled-back}. */
@Tag("long")
@Timeout(180)
class RolledBackNodeTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path data;

    @Test
    void theNodeKeepsItsRecords() throws Exception {
        startAndWrite();

        assertThat(CommandRun.of(RepairProgram::new, "repair", "rolled-back", data.toString())
                        .exitCode())
                .isZero();

        assertThat(startAndWrite().offset()).isEqualTo(2);
    }

    @Test
    void theLeaderEpochSkipsAheadOnceIfAllNodesAreRolledBack() throws Exception {
        startAndWrite();

        assertThat(CommandRun.of(RepairProgram::new, "repair", "rolled-back", "--all-nodes", data.toString())
                        .exitCode())
                .isZero();
        startAndWrite();

        ListOffsetsResultInfo end = startAndWrite();
        assertThat(end.offset()).isEqualTo(3);
        assertThat(end.leaderEpoch().orElseThrow()).isBetween(10_000, 10_100);
    }

    /** Runs the node for one record, and returns the partition's end. */
    private ListOffsetsResultInfo startAndWrite() throws Exception {
        try (Ottla node =
                Ottla.start(Settings.builder().listen("127.0.0.1", 0).data(data).build())) {
            Map<String, Object> connection = Map.of("bootstrap.servers", node.bootstrapServers());
            try (Producer<String, String> producer =
                            new KafkaProducer<>(connection, new StringSerializer(), new StringSerializer());
                    Admin admin = Admin.create(connection)) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), "a")).get();
                return admin.listOffsets(Map.of(ORDERS, OffsetSpec.latest()))
                        .partitionResult(ORDERS)
                        .get();
            }
        }
    }
}
