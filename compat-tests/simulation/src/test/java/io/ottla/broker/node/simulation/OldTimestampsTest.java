package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.BatchBuilder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With default settings, records with old timestamps expire by their arrival at the first leader. */
@Tag("full")
@Guarantee("retention-from-arrival")
class OldTimestampsTest {
    private static final long RETENTION_MS = 90_000;
    private static final long OLD_TIMESTAMP = 1;
    private static final int BATCHES = 7;
    private static final long PRODUCER = 7;
    private static final String SETTINGS = """
            log.retention.check.interval.ms=1000
            producer.id.expiration.ms=90000
            producer.id.expiration.check.interval.ms=1000
            rsm.config.storage.root=/bucket
            remote.log.manager.task.interval.ms=500
            """;

    private ScriptedPartition partition;
    private long loadedMs;

    @AfterEach
    void close() {
        partition.close();
    }

    private void begin(String more) {
        partition = new ScriptedPartition(1, node -> SETTINGS + more);
        partition.create(List.of(1, 2));
        partition.configure("min.insync.replicas", "1");
        partition.configure("retention.ms", Long.toString(RETENTION_MS));
    }

    private void load() {
        loadedMs = partition.nowMs();
        for (int i = 0; i < BATCHES; i++) {
            BatchBuilder batch = new BatchBuilder()
                    .producer(PRODUCER, (short) 0, i)
                    .append(OLD_TIMESTAMP, new byte[] {(byte) i}, new byte[400]);
            partition.onLeader(log -> log.stage(
                    batch.build(), AppendOrigin.CLIENT, log.epochs().latest().orElseThrow(), partition.nowMs()));
        }
    }

    private void runUntilAge(long ageMs) {
        assertThat(partition.nowMs()).isLessThan(loadedMs + ageMs);
        partition.cluster.run(loadedMs + ageMs - partition.nowMs());
    }

    private void moveToNode3() {
        partition.cluster.operator().reassign(partition.id(), List.of(3));
        partition.await(
                "node 3 is the only replica",
                () -> partition.state().replicas().toList().equals(List.of(3)));
    }

    private void assertExpiryOnTime(int node) {
        runUntilAge(RETENTION_MS - 3_000);
        PartitionLog log = partition.log(node);
        assertThat(log.logStartOffset()).isZero();
        assertThat(log.producers().producer(PRODUCER)).isPresent();

        runUntilAge(RETENTION_MS + 5_000);
        assertThat(log.logStartOffset()).isEqualTo(BATCHES);
        assertThat(log.producers().producer(PRODUCER)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact,delete"})
    void aReassignmentAMoveAndAKillAreNoArrivals(String policy) {
        begin("");
        partition.configure("cleanup.policy", policy);
        load();
        runUntilAge(15_000);
        assertThat(partition.log(1).logStartOffset()).isZero();

        moveToNode3();
        Path target = partition.move(3);
        partition.await("the log has moved", () -> partition.log(3).folder().startsWith(target));
        partition.cluster.host(3).kill();
        partition.start(3);

        assertExpiryOnTime(3);
    }

    @Test
    void aNewLeaderKeepsTheRecordsThatOnlyTheBucketHas() {
        begin("");
        partition.configure("cleanup.policy", "delete");
        partition.configure("remote.storage.enable", "true");
        partition.configure("local.retention.ms", "1000");
        load();
        runUntilAge(15_000);
        assertThat(partition.log(1).logStartOffset()).isZero();
        assertThat(partition.log(1).tier().localStartOffset()).isEqualTo(BATCHES);

        moveToNode3();

        assertExpiryOnTime(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ottla.defaults=kafka", "ottla.retention.from.arrival.enable=false"})
    void aSettingLetsOnlyTheTimestampsCount(String setting) {
        begin(setting);
        partition.configure("cleanup.policy", "delete");
        load();
        runUntilAge(5_000);

        assertThat(partition.log(1).logStartOffset()).isEqualTo(BATCHES);
    }
}
