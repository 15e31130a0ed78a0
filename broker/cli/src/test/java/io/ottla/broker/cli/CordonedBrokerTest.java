package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.move.Export;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.object.FolderStore;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.storage.remote.SavedState;
import io.ottla.storage.remote.SavedTopic;
import io.ottla.testkit.Await;
import io.ottla.wire.io.Uuid;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands that create topics go on beside a broker that takes no replicas. */
@Tag("full")
@Timeout(120)
class CordonedBrokerTest {
    private static final String ROOT = "rsm.config.storage.root";

    @TempDir
    static Path folder;

    private static OttlaCluster cluster;

    @BeforeAll
    @Timeout(120)
    static void start() throws Exception {
        cluster = OttlaCluster.start(
                List.of(0, 0),
                (id, settings) -> settings.set(ROOT, folder.resolve("own").toString())
                        .set("cordoned.log.dirs", id == 2 ? "*" : ""));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Bucket bucket(String name) {
        return new Bucket(new FolderStore(new FileDisk(), folder.resolve(name), new Random(1)), new RemoteKeys(""));
    }

    @Test
    void aRestoredTopicGetsTheOtherBrokers() throws Exception {
        Files.createDirectory(folder.resolve("lost"));
        bucket("lost").claim("lost");
        var saved = new SavedTopic("orders", new Uuid(7, 7), 1, 2, Map.of(), Map.of(), 0, 0);
        new SavedState(bucket("lost")).saveTopics(List.of(saved));
        Path config = Files.writeString(folder.resolve("lost.properties"), ROOT + "=" + folder.resolve("lost"));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);

        new RestoreProgram(Map.of(), out, out)
                .run(
                        "restore",
                        "--bootstrap-server=" + cluster.bootstrapServers(),
                        "--config=" + config,
                        "--accept=topic:orders");

        assertThat(bytes.toString(UTF_8)).contains("with 1 partition and 1 replica", "--replicas 2");
    }

    @Test
    void kafkasTopicOfSegmentsGetsTheOtherBrokers() throws Exception {
        Bucket bucket = bucket("own");
        Await.until(() -> bucket.owner().isPresent());
        URI first = URI.create("//" + cluster.bootstrapServers().split(",", -1)[0]);
        List<String> lines = new ArrayList<>();

        var servers = List.of(new PeerAddress(first.getHost(), first.getPort()));
        try (var calls = new CommandClient(new Connector(ClientSecurity.NONE), servers)) {
            new Export(
                            bucket,
                            Map.of("rlmm.config.remote.log.metadata.topic.num.partitions", "1"),
                            calls,
                            ClientClock.REAL)
                    .run(lines::add, false);
        }

        assertThat(lines.getLast()).startsWith("Kafka can take over");
    }
}
