package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.remote.SavedState;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The restore from tiered storage takes stock like that of a backup. */
@Tag("long")
@Timeout(300)
@Guarantee("backup-gaps")
class TieredStockTest {
    private static final long RETENTION_MS = 9_000_000_000_000L;

    @TempDir
    Path folder;

    private BrokerOnBucket fresh;

    @BeforeEach
    void loseACluster() throws Exception {
        try (var old = new BrokerOnBucket(folder, settings -> settings.newClusterId("bG9zdC1jbHVzdGVyLWlkLQ"));
                var producer = old.producer(Map.of())) {
            var orders = new NewTopic("orders", 1, (short) 1)
                    .configs(Map.of(
                            "remote.storage.enable",
                            "true",
                            "segment.bytes",
                            "1048576",
                            "retention.ms",
                            Long.toString(RETENTION_MS)));
            var schemas = new NewTopic("_schemas", 1, (short) 1).configs(Map.of("cleanup.policy", "compact"));
            old.admin.createTopics(List.of(orders, schemas)).all().get();
            BrokerOnBucket.send(producer);
            BrokerOnBucket.send(producer);
            old.commit("billing", 1);
            SavedState saved = new SavedState(old.bucket);
            Await.until(() -> !old.segments().isEmpty()
                    && saved.topics().size() == 2
                    && !saved.offsets(key -> {}).isEmpty());
            backup(old, "create");
        }
        fresh = new BrokerOnBucket(folder, settings -> {
            Denials.SETTINGS.forEach(settings::set);
            return settings;
        });
    }

    @AfterEach
    void stop() {
        fresh.close();
    }

    private void backup(BrokerOnBucket site, String step) {
        CommandRun run = CommandRun.of(
                BackupProgram::new,
                "backup",
                step,
                "--path=" + folder.resolve("backup"),
                "--bootstrap-server=" + site.broker.bootstrapServers());
        assertThat(run.exitCode()).as(run.toString()).isZero();
    }

    private void assertRefused(String option, String reason) throws Exception {
        var result = fresh.restore(option);
        assertThat(fresh.admin.listTopics().names().get()).doesNotContain("orders");
        assertThat(result.err())
                .contains(reason)
                .isEqualTo(fresh.restore(option, "--dry-run").err());
    }

    @Test
    void aRunningConsumerHasToStopFirst() throws Exception {
        fresh.admin
                .createTopics(List.of(new NewTopic("other", 1, (short) 1)))
                .all()
                .get();
        try (var consumer = fresh.consumer("billing")) {
            consumer.subscribe(List.of("other"));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(20));
            }
            assertRefused("--take-over", "billing has members");
        }
        assertThat(fresh.restore().err()).isEmpty();
        assertThat(fresh.committed("billing").offset()).isOne();
    }

    @Test
    void aMissingRightShowsBeforeAnyChange() throws Exception {
        new Denials(fresh.admin).deny(ResourceType.TOPIC, "orders", AclOperation.READ);
        assertRefused("--take-over", "lacks Read");
    }

    @Test
    void theIdsOfLostSchemasAreNotGivenAgain() throws Exception {
        fresh.close();
        fresh = new BrokerOnBucket(folder, settings -> settings.set(SchemasOption.KEY, "127.0.0.1:0"));
        assertThat(fresh.restore("--topic=orders", "--dry-run").err()).isEmpty();

        // Overwrites the first zeros of the uploaded value with the id of a schema.
        try (var files = Files.walk(folder)) {
            for (Path log : files.filter(file -> file.toString().matches(".*/orders-[^/]+/0/[^/]+\\.log"))
                    .toList()) {
                byte[] bytes = Files.readAllBytes(log);
                try (var records = RecordReader.open(RecordBatch.at(ByteBuffer.wrap(bytes), 0), bytes.length)) {
                    bytes[bytes.length - 1 - records.next().value().remaining() + Integer.BYTES] = 7;
                }
                Files.write(log, bytes);
            }
        }
        assertRefused("--topic=orders", "topic:_schemas");
        var result = fresh.restore("--topic=orders,_schemas");
        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("_schemas comes back empty");
    }

    @Test
    void aClusterWithoutARegistryTakesChosenTopics() throws Exception {
        var result = fresh.restore("--topic=orders");

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).contains("[topic:_schemas]");
    }

    @Test
    void aDryRunChangesNothing() throws Exception {
        Optional<String> owner = fresh.bucket.owner();
        assertThat(fresh.restore("--dry-run", "--take-over").exitCode()).isZero();
        assertThat(fresh.admin.listTopics().names().get()).isEmpty();
        assertThat(fresh.bucket.owner()).isEqualTo(owner);
    }

    @Test
    void retentionLeavesTimeToRead() throws Exception {
        fresh.restore("--take-over");
        assertThat(fresh.ownConfigs("orders"))
                .anyMatch(each -> each.startsWith("retention.ms=")
                        && Long.parseLong(each.substring(each.indexOf('=') + 1)) > RETENTION_MS + 3_600_000);
    }

    @Test
    void theAdviceOfStatusWorksAfterTheRestoreOfABackup() throws Exception {
        backup(fresh, "restore");
        String servers = fresh.broker.bootstrapServers();
        Await.until(() -> StatusRun.of(servers).output().contains("--take-over"));

        assertThat(fresh.restore("--take-over").err()).isEmpty();
        Await.until(() -> !StatusRun.of(servers).output().contains("store-fails"));
        Await.until(() -> fresh.bucket.topics().size() == 2);
    }
}
