package io.ottla.compat.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Networks;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that no acknowledged record is lost, doubled or out of order when two of three brokers lose the connection
 * between them, in one direction or both. Clients still reach all three. Each broker leads a partition that the others
 * copy, and one broker is the active controller. {@code -Dcluster.cuts=50} sets the number of cuts. {@code
 * -Dottla.seed} changes how long the cuts last.
 */
@Tag("long")
class CutLinksTest {
    private static final int CUTS = Integer.getInteger("cluster.cuts", 1);

    /**
     * Most cuts last longer than a broker's session. If such a cut separates a broker from the active
     * controller, the broker loses its leaderships.
     */
    private static final int LONGEST_MS = 18_000;

    private static final Duration IN_SYNC_WITHIN = Duration.ofMinutes(3);

    private final Random random = new Random(Long.getLong("ottla.seed", 1));

    @TempDir
    private Path folder;

    /** The link that loses packets. Without {@code BOTH_WAYS} in the name, it loses those of one direction only. */
    private enum Cut {
        TO_CONTROLLER,
        FROM_CONTROLLER,
        CONTROLLER_BOTH_WAYS,
        BETWEEN_OTHERS,
        OTHERS_BOTH_WAYS;

        void begin(Networks networks, int controller, int one, int other) {
            switch (this) {
                case TO_CONTROLLER -> networks.cut(one, controller);
                case FROM_CONTROLLER -> networks.cut(controller, one);
                case CONTROLLER_BOTH_WAYS -> {
                    networks.cut(one, controller);
                    networks.cut(controller, one);
                }
                case BETWEEN_OTHERS -> networks.cut(one, other);
                case OTHERS_BOTH_WAYS -> {
                    networks.cut(one, other);
                    networks.cut(other, one);
                }
            }
        }
    }

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void acknowledgedRecordsAreKeptOnceAndInOrder(TestReporter reporter) throws Exception {
        assumeTrue(Networks.arePermitted(), "needs ip, nft, and the right to make network namespaces");
        TargetKind kind = OwnTarget.kinds().findFirst().orElseThrow();
        try (ProcessCluster cluster = Clusters.ofThree(folder)
                        .kind(kind)
                        .networks(Networks.of(3))
                        .start();
                Admin admin = cluster.admin()) {
            NumberedLoad.checkDuring(CUTS, cluster, admin, (records, cut) -> {
                long pauseMs = cut(Cut.values()[cut % Cut.values().length], cluster.networks(), cluster, records);
                reporter.publishEntry("cut " + cut, "a partition was not written to for " + pauseMs + " ms");
                awaitInSync(admin);
            });
        }
    }

    /**
     * Cuts a link for a random time. Returns the longest time that a partition was without an acknowledged record.
     */
    private long cut(Cut cut, Networks networks, ProcessCluster cluster, NumberedRecords records)
            throws InterruptedException {
        int controller = cluster.idOfActiveController();
        int one = controller % 3 + 1;
        int other = one % 3 + 1;
        long sinceNanos = System.nanoTime();
        cut.begin(networks, controller, one, other);
        Thread.sleep(random.nextInt(LONGEST_MS));
        for (int id = 1; id <= 3; id++) {
            networks.heal(id);
        }
        long longestMs = 0;
        for (int partition = 0; partition < NumberedLoad.PARTITIONS; partition++) {
            longestMs = Math.max(
                    longestMs, records.longestPause(partition, sinceNanos).toMillis());
        }
        return longestMs;
    }

    private static void awaitInSync(Admin admin) {
        Await.until(
                IN_SYNC_WITHIN,
                () -> "all replicas to be in sync",
                () -> Clients.ask(() -> admin.describeTopics(List.of(NumberedLoad.TOPIC))
                                .allTopicNames())
                        .get(NumberedLoad.TOPIC)
                        .partitions()
                        .stream()
                        .allMatch(partition -> partition.isr().size() == 3));
    }
}
