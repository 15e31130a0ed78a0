package io.ottla.broker.node.datafolder;

import static io.ottla.broker.node.datafolder.SmallCluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that three nodes open the data folders of an earlier release (commit 51da2798), at other addresses and at any
 * date. {@link ClusterSample} made {@code cluster-1.zip} with that release, and wrote to {@code cluster-1.txt} what
 * clients found there.
 */
@Timeout(300)
@Guarantee("stored-data")
class StoredClusterTest {
    private static final String STORED = "/datafolder/cluster-1";

    @TempDir
    private Path folder;

    private List<String> expected;

    @BeforeEach
    void unpack() throws IOException {
        try (InputStream zip = StoredClusterTest.class.getResourceAsStream(STORED + ".zip");
                InputStream text = StoredClusterTest.class.getResourceAsStream(STORED + ".txt")) {
            StoredFolders.unpack(zip, folder);
            expected = new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    @Test
    @Tag("full")
    void opensWholeAfterACleanStop() throws Exception {
        assertOpensWhole();
    }

    @Test
    @Tag("long")
    void opensWholeIfAllLogsAreRecovered() throws Exception {
        for (Path file : Folders.files(folder)) {
            if (file.endsWith(".kafka_cleanshutdown") || file.endsWith("recovery-point-offset-checkpoint")) {
                Files.delete(file);
            }
        }
        assertOpensWhole();
    }

    private void assertOpensWhole() throws Exception {
        try (SampleNodes nodes = new SampleNodes(folder, "127.0.0.1");
                LogLines storage = new LogLines("io.ottla.storage");
                LogLines logs = new LogLines("io.ottla.broker.data.logs")) {
            nodes.start(Map.of());
            nodes.awaitAllInSync();

            assertThat(ClusterSample.read(nodes)).containsExactlyElementsOf(expected);
            assertUsersHaveTheirRights(nodes);
            assertOpenTransactionIsAborted(nodes);
            ShareGroupUpgrade.assertTurnsShareGroupsOn(nodes.address());
            // Clients would not notice a replica that lost its log, and copied it again.
            assertThat(storage.warnings()).isEmpty();
            assertThat(logs.warnings()).isEmpty();
        }
    }

    static void assertUsersHaveTheirRights(SampleNodes nodes) {
        assertThat(topicsOf(nodes, "shop", ScramMechanism.SCRAM_SHA_256)).containsExactly("payments");
        assertThat(topicsOf(nodes, "audit", ScramMechanism.SCRAM_SHA_512)).containsExactly("events");
    }

    private static Set<String> topicsOf(SampleNodes nodes, String user, ScramMechanism mechanism) {
        try (Admin admin = nodes.adminOf(user, ClusterSample.PASSWORD, mechanism)) {
            return get(admin.listTopics().names());
        }
    }

    /** The next producer with the same id ends the transaction, and consumers get the record behind it. */
    static void assertOpenTransactionIsAborted(SampleNodes nodes) {
        Map<String, Object> id = Map.of("transactional.id", ClusterSample.OPEN_TRANSACTION);
        try (Producer<String, String> next = SmallCluster.producer(nodes.address(), id);
                Consumer<String, String> consumer = SmallCluster.consumer(nodes.address(), Map.of())) {
            next.initTransactions();
            assertThat(SmallCluster.records(consumer, ClusterSample.ORDERS))
                    .containsExactly("0@0 null=before", "2@0 null=behind");
        }
    }
}
