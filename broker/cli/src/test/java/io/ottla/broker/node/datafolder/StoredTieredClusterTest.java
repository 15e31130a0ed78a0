package io.ottla.broker.node.datafolder;

import static io.ottla.broker.node.datafolder.SmallCluster.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.SalvagedRecords;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.tier.ClusterClaim;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that three nodes open the data folders and the tiered storage of earlier releases. {@link TieredSample} made each
 * {@code .zip} with a release's jars, and wrote to the {@code .txt} what clients found there. No file is ever made anew.
 */
@Timeout(300)
@Guarantee("stored-data")
class StoredTieredClusterTest {
    /** The sample of commit bb1f3c956. */
    private static final String OF_PRE_RELEASE = "/datafolder/cluster-3";

    private static final String OF_1_4_0 = "/datafolder/cluster-1.4.0";

    @TempDir
    private Path folder;

    private List<String> expected;

    private void unpack(String sample) throws IOException {
        try (InputStream zip = getClass().getResourceAsStream(sample + ".zip");
                InputStream text = getClass().getResourceAsStream(sample + ".txt")) {
            StoredFolders.unpack(zip, folder);
            expected = new String(text.readAllBytes(), UTF_8).lines().toList();
        }
    }

    @Test
    @Tag("full")
    void opensWholeAfterACleanStop() throws Exception {
        unpack(OF_PRE_RELEASE);
        assertOpensWhole();
    }

    @Test
    @Tag("long")
    void theClusterOfTheFormerReleaseOpensWhole() throws Exception {
        unpack(OF_1_4_0);
        assertOpensWhole();
    }

    @Test
    @Tag("long")
    void opensWholeIfAllLogsAreRecovered() throws Exception {
        unpack(OF_PRE_RELEASE);
        for (Path file : Folders.files(folder)) {
            if (file.endsWith(".kafka_cleanshutdown") || file.endsWith("recovery-point-offset-checkpoint")) {
                Files.delete(file);
            }
        }
        assertOpensWhole();
    }

    /** No node runs here, since it would delete the file a week after the cut. */
    @Test
    void theRecordThatWasCutOffCanBeSalvaged() throws IOException {
        unpack(OF_PRE_RELEASE);
        assertThat(SalvagedRecords.in(folder.resolve("1a"), folder.resolve("1b")))
                .singleElement()
                .asString()
                .contains(TieredSample.FORKED, "cut off");
    }

    private void assertOpensWhole() throws Exception {
        try (SampleNodes nodes = new SampleNodes(folder, "127.0.0.1");
                LogLines storage = new LogLines("io.ottla.storage");
                LogLines logs = new LogLines("io.ottla.broker.data.logs");
                LogLines tier = new LogLines("io.ottla.broker.tier")) {
            nodes.start(TieredSample.settings(folder));
            nodes.awaitAllInSync();

            assertThat(withoutClaim(TieredSample.read(nodes))).containsExactlyElementsOf(withoutClaim(expected));
            StoredClusterTest.assertUsersHaveTheirRights(nodes);
            StoredClusterTest.assertOpenTransactionIsAborted(nodes);
            assertGroupsGoOn(nodes);
            assertTieringGoesOn(nodes);
            assertShortLogIsFilledAgain(nodes);
            // Clients would not notice a replica that lost its log, and copied it again.
            assertThat(storage.warnings()).isEmpty();
            assertThat(logs.warnings()).isEmpty();
            assertThat(tier.warnings()).isEmpty();
        }
    }

    /** Soon after a start, the cluster adds the note of its store to the settings of all brokers. */
    private static List<String> withoutClaim(List<String> lines) {
        return lines.stream()
                .map(line -> line.replace(", " + ClusterClaim.KEY + "=null}", "}"))
                .toList();
    }

    /** The stored members are known, and a new worker gets the unfinished jobs with their delivery counts. */
    private static void assertGroupsGoOn(SampleNodes nodes) throws Exception {
        try (Admin admin = nodes.admin()) {
            assertThat(SampleGroups.heartbeats(admin)).containsOnly((short) 0);
            TieredSample.send(nodes, SampleGroups.JOBS, "job 6");

            assertThat(SampleGroups.work(nodes, 4, offset -> AcknowledgeType.ACCEPT))
                    .containsExactlyInAnyOrder("job 1 x2", "job 4 x2", "job 5 x2", "job 6 x1");
            assertThat(SampleGroups.lag(admin)).isZero();
        }
    }

    /** The local record and a new one join those that the release has uploaded. */
    private static void assertTieringGoesOn(SampleNodes nodes) throws Exception {
        TieredSample.send(nodes, TieredSample.ARCHIVE.topic(), "new");
        try (Admin admin = nodes.admin();
                Consumer<String, String> consumer = SmallCluster.consumer(nodes.address(), Map.of())) {
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, TieredSample.ARCHIVE.topic());
            TieredSample.set(admin, topic, Map.of("segment.ms", "100", "local.retention.ms", "1"));
            Await.until(() -> TieredSample.offset(admin, OffsetSpec.earliestLocal()) == TieredSample.LOCAL_START + 2);

            assertThat(SmallCluster.records(consumer, TieredSample.ARCHIVE))
                    .containsExactly(
                            "2@10000 null=remote", "6@30000 null=remote too", "8@0 null=local", "9@0 null=new");
        }
    }

    private static void assertShortLogIsFilledAgain(SampleNodes nodes) throws Exception {
        TieredSample.send(nodes, TieredSample.THIN, "new");
        var thin = new TopicPartition(TieredSample.THIN, 0);
        try (Admin admin = nodes.admin()) {
            List<Long> sizes = get(admin.describeLogDirs(SampleNodes.IDS).allDescriptions()).values().stream()
                    .flatMap(folders -> folders.values().stream())
                    .filter(logs -> logs.replicaInfos().containsKey(thin))
                    .map(logs -> logs.replicaInfos().get(thin).size())
                    .toList();
            assertThat(sizes).hasSize(2).containsOnly(sizes.getFirst());
        }
    }
}
