package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The only replica of a transaction's coordinator is gone, so no broker can end the transaction by itself. */
@Tag("long")
class HangingTransactionTest {
    private static final String ID = "writer";
    private static final String TIMEOUT_MS = "15000";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void theCommandThatStatusPrintsEndsIt(TestReporter reporter) throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofSeconds(150))) {
            found(nodes);
            Producer<Long, byte[]> producer =
                    nodes.numbers().producer(Map.of("transactional.id", ID, "transaction.timeout.ms", TIMEOUT_MS));
            TopicPartition written;
            long firstOffset;
            try {
                producer.initTransactions();
                int coordinator = nodes.admin()
                        .describeTransactions(List.of(ID))
                        .description(ID)
                        .get()
                        .coordinatorId();
                written = Numbers.PARTITIONS.get(coordinator % 3);
                producer.beginTransaction();
                firstOffset = producer.send(
                                new ProducerRecord<>(written.topic(), written.partition(), -1L, new byte[1]))
                        .get()
                        .offset();
                nodes.kill(coordinator);
            } finally {
                producer.close(Duration.ZERO);
            }

            nodes.callOperator(answer -> reporter.publishEntry("status", answer))
                    .runsCommandOf("transaction-hangs");

            var stable = nodes.admin()
                    .listOffsets(
                            Map.of(written, OffsetSpec.latest()),
                            new ListOffsetsOptions(IsolationLevel.READ_COMMITTED));
            assertThat(stable.partitionResult(written).get().offset()).isGreaterThan(firstOffset);
        }
    }

    private static void found(ThreeNodes nodes) throws InterruptedException {
        for (int id = 1; id <= 3; id++) {
            nodes.configure(
                    id,
                    nodes.node(id)
                            .settings()
                            .with("transaction.state.log.replication.factor", "1")
                            .with("transaction.state.log.min.isr", "1")
                            .with("transaction.max.timeout.ms", TIMEOUT_MS));
        }
        nodes.found();
    }
}
