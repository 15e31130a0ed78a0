package io.ottla.compat.cluster;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Portion;
import io.ottla.testkit.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills nodes at random moments. Meanwhile, a producer writes, and groups with the classic and the consumer protocol
 * read. Each of the three nodes has a replica of each partition. {@code -Dcluster.kills=100} sets the number of kills.
 * {@code -Dottla.seed} picks other moments.
 */
@Guarantee("durability")
class KilledBrokersTest {
    private static final int KILLS = Integer.getInteger("cluster.kills", 3);
    private static final int SECURED_KILLS = Integer.getInteger("cluster.kills", 1);
    private static final Duration LED_WITHIN = Duration.ofMinutes(2);

    private final Random random = new Random(Long.getLong("ottla.seed", 1));

    @TempDir
    private Path folder;

    /** Nodes with these roles are killed in turn. */
    private enum Role {
        ACTIVE_CONTROLLER,
        LEADER,
        COORDINATOR
    }

    static Stream<Arguments> clusters() {
        return Portion.of(allClusters());
    }

    /** The kinds of the nodes, and whether they are secured. Only the long tier has secured ones. */
    private static Stream<Arguments> allClusters() {
        List<TargetKind> selected = OwnTarget.kinds().toList();
        List<TargetKind> alike = Collections.nCopies(3, selected.getFirst());
        if (Tier.current() != Tier.LONG) {
            return Stream.of(Arguments.of(alike, false));
        }
        Stream<Arguments> clusters = Stream.of(Arguments.of(alike, false), Arguments.of(alike, true));
        if (!selected.containsAll(List.of(TargetKind.values()))) {
            return clusters;
        }
        List<TargetKind> mixed = List.of(TargetKind.OTTLA, TargetKind.OTTLA, TargetKind.REFERENCE);
        return Stream.concat(clusters, Stream.of(Arguments.of(mixed, true)));
    }

    @ParameterizedTest(name = "{0}, secured: {1}")
    @MethodSource("clusters")
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void acknowledgedRecordsAreKeptOnceAndInOrder(List<TargetKind> kinds, boolean isSecured, TestReporter reporter)
            throws Exception {
        NodeSecurity security =
                isSecured ? NodeSecurity.strictest(folder.resolve("certificates"), kinds) : NodeSecurity.NONE;
        try (ProcessCluster cluster =
                        Clusters.ofThree(folder).kinds(kinds).security(security).start();
                Admin admin = cluster.admin()) {
            NumberedLoad.checkDuring(isSecured ? SECURED_KILLS : KILLS, cluster, admin, (records, kill) -> {
                Role role = Role.values()[kill % Role.values().length];
                long pauseMs = killOne(role, cluster, admin, records);
                reporter.publishEntry(
                        "kill " + kill + ", " + role,
                        "the producer has written to every partition after " + pauseMs + " ms");
            });
        }
    }

    /**
     * Kills and restarts a node. Returns the milliseconds from the kill until the producer has written to every
     * partition.
     */
    private long killOne(Role role, ProcessCluster cluster, Admin admin, NumberedRecords records)
            throws InterruptedException {
        for (int partition = 0; partition < NumberedLoad.PARTITIONS; partition++) {
            records.awaitNext(partition, System.nanoTime());
        }
        Thread.sleep(random.nextInt(2_000));
        Target killed = cluster.node(idOf(role, cluster, admin));
        killed.kill();
        long sinceNanos = System.nanoTime();
        long longestMs = 0;
        for (int partition = 0; partition < NumberedLoad.PARTITIONS; partition++) {
            longestMs =
                    Math.max(longestMs, records.awaitNext(partition, sinceNanos).toMillis());
        }
        Thread.sleep(random.nextInt(2_000));
        killed.start();
        return longestMs;
    }

    private int idOf(Role role, ProcessCluster cluster, Admin admin) {
        return switch (role) {
            case ACTIVE_CONTROLLER -> cluster.idOfActiveController();
            case LEADER -> leader(admin, NumberedLoad.TOPIC, random.nextInt(NumberedLoad.PARTITIONS));
            // The only partition. Its leader coordinates all groups.
            case COORDINATOR -> leader(admin, "__consumer_offsets", 0);
        };
    }

    private static int leader(Admin admin, String topic, int partition) {
        AtomicReference<Node> leader = new AtomicReference<>();
        Await.until(LED_WITHIN, () -> "a leader of " + topic + "-" + partition, () -> {
            leader.set(Clients.ask(() -> admin.describeTopics(List.of(topic)).allTopicNames())
                    .get(topic)
                    .partitions()
                    .get(partition)
                    .leader());
            return leader.get() != null;
        });
        return leader.get().id();
    }
}
