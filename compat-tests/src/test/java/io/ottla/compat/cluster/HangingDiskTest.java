package io.ottla.compat.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.process.Founders.Quorum;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        Optional<SmallDisk> mounted = SmallDisk.mount(folder, 256 << 20);
        assumeTrue(mounted.isPresent(), SmallDisk.MISSING);
        TargetKind kind = OwnTarget.kinds().findFirst().orElseThrow();
        try (SmallDisk disk = mounted.get();
                Nodes nodes =
                        Nodes.start(withDataOn(disk), Collections.nCopies(3, kind), Founding.BY_OTTLA, Quorum.DYNAMIC);
                Admin admin = nodes.admin()) {
            // The disk of the active controller must not hang. A restart moves the controller to another node.
            if (nodes.idOfActiveController() == FOLLOWER) {
                nodes.node(FOLLOWER).stop();
                nodes.node(FOLLOWER).start();
            }
            Nodes.create(
                    admin,
                    new NewTopic(TOPIC, Map.of(0, List.of(LEADER, 2, FOLLOWER)))
                            .configs(Map.of("min.insync.replicas", "2")));
            try (NumberedRecords records = new NumberedRecords(nodes, TOPIC, 1)) {
                records.awaitNext(0, System.nanoTime());
                awaitInSync(nodes, 3);
                disk.whileHanging(() -> {
                    long sinceNanos = System.nanoTime();
                    awaitInSync(nodes, 2);
                    Duration pause = records.longestPause(0, sinceNanos);
                    reporter.publishEntry("pause of the producer", pause.toMillis() + " ms");
                });
                awaitInSync(nodes, 3);
                new NumberedLog(nodes, TOPIC, 1).check(records.end());
            }
        }
    }

    /** Returns the folder for the nodes, in which the follower's data folder is a link to the disk. */
    private Path withDataOn(SmallDisk disk) throws IOException {
        Path data = Files.createDirectory(disk.folder().resolve("data"));
        Path nodes = folder.resolve("nodes");
        Path follower = Files.createDirectories(nodes.resolve("node-" + FOLLOWER));
        Files.createSymbolicLink(follower.resolve("data"), data);
        return nodes;
    }

    /** Asks the leader. The follower may still answer clients, but learns no new metadata while its disk hangs. */
    private static void awaitInSync(Nodes nodes, int count) {
        Await.until(CHANGED_WITHIN, () -> count + " in-sync replicas", () -> inSyncAt(nodes.node(LEADER)) == count);
    }

    private static int inSyncAt(Target node) {
        MetadataRequestData request = new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(TOPIC)))
                .setAllowAutoTopicCreation(false);
        Struct topic = (Struct) OneNode.ask(node, ApiKeys.METADATA, request).getArray("topics")[0];
        return ((Struct) topic.getArray("partitions")[0]).getArray("isr_nodes").length;
    }
}
