package io.ottla.compat.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolResult;
import io.ottla.compat.transactions.RawTransactions.Identity;
import io.ottla.testkit.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that Kafka's tool finds and aborts a hanging transaction (KIP-664). A transaction hangs if it is open in a
 * partition but unknown to its coordinator. The coordinator then never ends it. Here, an old client writes to a
 * partition without adding the partition to its transaction. The broker accepts this only while it does not verify
 * transactions.
 */
class HangingTransactionTest {
    private static final String VERIFICATION = "transaction.partition.verification.enable";
    private static final String TOPIC = "topic";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final int INIT = 3;
    private static final int PRODUCE = 10;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void aHangingTransactionIsFoundAndAborted(TargetKind kind) throws Exception {
        // Ottla would end the transaction by itself after some of these intervals.
        TargetSettings settings = TargetSettings.in(folder)
                .with(VERIFICATION, "false")
                .with("transaction.abort.timed.out.transaction.cleanup.interval.ms", "600000");
        try (Target target = kind.create(settings)) {
            target.start();
            Clients.createTopic(target, TOPIC, 1, Map.of());
            try (RawTransactions raw = new RawTransactions(target, "hanging");
                    Admin admin = Clients.admin(target)) {
                Identity identity = raw.init(INIT);
                // find-hanging reports only transactions that are older than 15 minutes.
                long anHourAgoMs = System.currentTimeMillis() - TimeUnit.HOURS.toMillis(1);
                SimpleRecord record = new SimpleRecord(anHourAgoMs, "hanging".getBytes(StandardCharsets.UTF_8));
                assertThat(raw.produce(PRODUCE, identity, TOPIC, 0, record)).isEqualTo(Errors.NONE);
                commitALaterRecord(target);
                assertThat(Transactional.end(admin, PARTITION, IsolationLevel.READ_COMMITTED))
                        .isZero();

                ToolResult found = transactions(target, "find-hanging", "--topic", TOPIC);
                assertThat(found.lines()).hasSize(2);
                assertThat(found.lines().getLast()).startsWith(TOPIC).contains(Long.toString(identity.producerId()));

                transactions(target, "abort", "--topic", TOPIC, "--partition", "0", "--start-offset", "0");

                assertThat(transactions(target, "find-hanging", "--topic", TOPIC)
                                .lines())
                        .hasSize(1);
                Await.until(
                        Transactional.SOON,
                        () -> "the record after the hanging transaction",
                        () -> Transactional.committed(target, TOPIC).equals(List.of("after it")));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void verificationCanBeChangedAtRuntime(TargetKind kind) throws Exception {
        try (Target target = kind.create(TargetSettings.in(folder))) {
            target.start();
            Clients.createTopic(target, TOPIC, 1, Map.of());
            try (RawTransactions raw = new RawTransactions(target, "switched")) {
                awaitOutcome(raw, Errors.INVALID_TXN_STATE);
                setVerification(target, false);
                awaitOutcome(raw, Errors.NONE);
                setVerification(target, true);
                awaitOutcome(raw, Errors.INVALID_TXN_STATE);
            }
        }
    }

    /**
     * Produces until {@code outcome} is the answer. Each attempt begins a new transaction with a new producer epoch,
     * because the broker verifies only the first record of a transaction.
     */
    private static void awaitOutcome(RawTransactions raw, Errors outcome) {
        Errors[] last = new Errors[1];
        Await.until(
                Transactional.SOON,
                () -> outcome + " for a record in a partition that was not added, not " + last[0],
                () -> {
                    Identity identity = raw.init(INIT);
                    last[0] = raw.produce(PRODUCE, identity, TOPIC, 0, "value");
                    return last[0] == outcome;
                });
    }

    private static void setVerification(Target target, boolean enabled) {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry(VERIFICATION, Boolean.toString(enabled)), AlterConfigOp.OpType.SET);
        ConfigResource allBrokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        try (Admin admin = Clients.admin(target)) {
            Clients.get(admin.incrementalAlterConfigs(Map.of(allBrokers, List.of(change)))
                    .all());
        }
    }

    /** Commits a record after the hanging transaction, with a Java client. */
    private static void commitALaterRecord(Target target) {
        try (Producer<String, String> producer = Transactional.ready(target, "regular")) {
            producer.beginTransaction();
            Transactional.send(producer, TOPIC, 0, "after it");
            producer.commitTransaction();
        }
    }

    private static ToolResult transactions(Target target, String... arguments) {
        List<String> all = new ArrayList<>(List.of("--bootstrap-server", target.bootstrap()));
        all.addAll(List.of(arguments));
        ToolResult result = ReferenceTool.run("org.apache.kafka.tools.TransactionsCommand", all);
        assertThat(result.exitCode()).as(result::toString).isZero();
        return result;
    }
}
