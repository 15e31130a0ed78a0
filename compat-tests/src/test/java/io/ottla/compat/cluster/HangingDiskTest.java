package io.ottla.compat.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import io.ottla.testkit.SmallDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.Struct;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/**
 * The disk of a follower hangs. The follower leaves the in-sync replicas, and producers go on. When the disk works
 * again, the follower returns.
 */
class HangingDiskTest {
    private static final String TOPIC = "numbers";
    private static final int LEADER = 1;
    private static final int FOLLOWER = 3;
    private static final Duration CHANGED_WITHIN = Duration.ofMinutes(4);

    @TempDir
    private Path folder;

    @Test
    void producersGoOnWithoutTheFollower(TestReporter reporter) throws Exception {
        TargetKind kind = OwnTarget.kinds().findFirst().orElseThrow();
        try (ProcessCluster cluster = Clusters.ofThree(folder).kind(kind).create();
                Admin admin = cluster.admin()) {
            assumeTrue(cluster.mountDisk(FOLLOWER, node -> SmallDisk.mount(node, 256 << 20)), SmallDisk.MISSING);
            cluster.format();
            cluster.start();
            // The disk of the active controller must not hang. A restart moves the controller to another node.
            if (cluster.idOfActiveController() == FOLLOWER) {
                cluster.node(FOLLOWER).stop();
                cluster.node(FOLLOWER).start();
            }
            Topics.create(
                    admin,
                    new NewTopic(TOPIC, Map.of(0, List.of(LEADER, 2, FOLLOWER)))
                            .configs(Map.of("min.insync.replicas", "2")));
            try (NumberedRecords records = new NumberedRecords(cluster, TOPIC, 1)) {
                records.awaitNext(0, System.nanoTime());
                awaitInSync(cluster, 3);
                cluster.disk(FOLLOWER).whileHanging(() -> {
                    long sinceNanos = System.nanoTime();
                    awaitInSync(cluster, 2);
                    Duration pause = records.longestPause(0, sinceNanos);
                    reporter.publishEntry("pause of the producer", pause.toMillis() + " ms");
                });
                awaitInSync(cluster, 3);
                new NumberedLog(cluster, TOPIC, 1).check(records.end());
            }
        }
    }

    /** Asks the leader. The follower may still answer clients, but learns no new metadata while its disk hangs. */
    private static void awaitInSync(ProcessCluster cluster, int count) {
        Await.until(CHANGED_WITHIN, () -> count + " in-sync replicas", () -> inSyncAt(cluster.node(LEADER)) == count);
    }

    private static int inSyncAt(Target node) {
        MetadataRequestData request = new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(TOPIC)))
                .setAllowAutoTopicCreation(false);
        Struct topic = (Struct) OneNode.ask(node, ApiKeys.METADATA, request).getArray("topics")[0];
        return ((Struct) topic.getArray("partitions")[0]).getArray("isr_nodes").length;
    }
}
