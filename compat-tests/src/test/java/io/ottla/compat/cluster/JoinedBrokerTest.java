package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A broker joins a node that is broker and controller. Clients change the cluster through either node. Both nodes then
 * describe the same cluster. If the tests run with both Ottla and Kafka, Ottla also joins Kafka, and Kafka joins Ottla.
 */
class JoinedBrokerTest {
    private static final Duration SNAPSHOT_WITHIN = Duration.ofMinutes(2);

    private static final Map<String, String> MANY_SNAPSHOTS =
            Map.of("metadata.log.max.record.bytes.between.snapshots", "1000");

    /** Kafka looks for old snapshots once a minute. */
    private static final Duration DELETED_WITHIN = Duration.ofMinutes(5);

    private static final Map<String, String> SHORT_LOG = Map.of(
            "metadata.log.max.record.bytes.between.snapshots", "1000",
            "metadata.max.retention.ms", "1000");

    @TempDir
    private Path folder;

    /** The kinds of the first node and of the joining node. Two nodes of Kafka need no test. */
    static Stream<Arguments> pairs() {
        return OwnTarget.kinds()
                .flatMap(first -> OwnTarget.kinds().map(second -> Arguments.of(first, second)))
                .filter(pair -> List.of(pair.get()).contains(TargetKind.OTTLA));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("pairs")
    void followsTheLog(TargetKind first, TargetKind second) throws IOException {
        try (ProcessCluster cluster = Clusters.growing(folder, first, 1).start()) {
            Target controller = cluster.nodes().getFirst();
            new MetadataChanges(controller).make("before", List.of(1));
            Target joined = cluster.join(second);
            new MetadataChanges(controller).make("by-the-controller", List.of(1, 2));
            new MetadataChanges(joined).make("by-the-broker", List.of(1, 2));

            ToldToClients.awaitEqual(controller, joined, List.of("before", "by-the-controller", "by-the-broker"));
            assertThat(MetadataFolder.of(joined).firstOffset()).isZero();
            assertThat(KafkaErrors.in(cluster.nodes())).isEmpty();
        }
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("pairs")
    void beginsWithASnapshot(TargetKind first, TargetKind second) throws IOException {
        try (ProcessCluster cluster =
                Clusters.growing(folder, first, 1).set(MANY_SNAPSHOTS).start()) {
            Target controller = cluster.nodes().getFirst();
            new MetadataChanges(controller).make("before", List.of(1));
            Await.until(
                    SNAPSHOT_WITHIN,
                    () -> "a snapshot",
                    () -> !snapshots(controller).isEmpty());
            Target joined = cluster.join(second);
            new MetadataChanges(joined).make("by-the-broker", List.of(1, 2));

            ToldToClients.awaitEqual(controller, joined, List.of("before", "by-the-broker"));
            assertThat(MetadataFolder.of(joined).firstOffset()).isPositive();
            assertThat(KafkaErrors.in(cluster.nodes())).isEmpty();
        }
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("pairs")
    @Tag("long")
    void aBrokerThatIsFarBehindTakesASnapshot(TargetKind first, TargetKind second) throws IOException {
        try (ProcessCluster cluster =
                Clusters.growing(folder, first, 1).set(SHORT_LOG).start()) {
            Target controller = cluster.nodes().getFirst();
            Target joined = cluster.join(second);
            new MetadataChanges(joined).make("before", List.of(1, 2));
            ToldToClients.awaitEqual(controller, joined, List.of("before"));
            joined.stop();

            // If the first new snapshot ends within the stopped broker's log, the broker does not need it. So the test
            // waits for a second snapshot.
            long beyond = 0;
            for (int round = 0; round < 2; round++) {
                new MetadataChanges(controller).make("meanwhile-" + round, List.of(1));
                beyond = awaitSnapshotAfter(controller, snapshots(controller).getLast());
            }
            long end = beyond;
            Await.until(
                    DELETED_WITHIN,
                    () -> "no snapshots before " + end + ": " + snapshots(controller),
                    () -> snapshots(controller).getFirst() >= end);
            joined.start();

            ToldToClients.awaitEqual(controller, joined, List.of("before", "meanwhile-0", "meanwhile-1"));
            assertThat(MetadataFolder.of(joined).firstOffset()).isGreaterThanOrEqualTo(end);
            assertThat(KafkaErrors.in(cluster.nodes())).isEmpty();
        }
    }

    private static List<Long> snapshots(Target node) {
        return MetadataFolder.of(node).snapshots();
    }

    private static long awaitSnapshotAfter(Target node, long offset) {
        Await.until(
                SNAPSHOT_WITHIN,
                () -> "a snapshot after " + offset,
                () -> snapshots(node).getLast() > offset);
        return snapshots(node).getLast();
    }
}
