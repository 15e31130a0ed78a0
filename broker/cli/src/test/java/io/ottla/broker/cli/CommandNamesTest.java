package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.tier.export.KafkaSegmentTopic;
import io.ottla.storage.remote.SavedState;
import io.ottla.testkit.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that each restore leads to the other one, and that {@code --dry-run} changes nothing. */
@Tag("full")
@Timeout(120)
class CommandNamesTest {
    @TempDir
    private Path folder;

    private BrokerOnBucket cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new BrokerOnBucket(folder, settings -> settings);
        cluster.admin
                .createTopics(
                        List.of(new NewTopic("orders", 1, (short) 1).configs(Map.of("remote.storage.enable", "true"))))
                .all()
                .get();
        Await.until(() -> cluster.bucket.owner().isPresent());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Returns all output of a command that ends with this code. */
    private String run(int exitCode, String... words) {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        var args =
                Stream.concat(Stream.of(words), Stream.of("--bootstrap-server=" + cluster.broker.bootstrapServers()));
        assertThat(Commands.run(args.toArray(String[]::new), stream, stream))
                .as("%s", output)
                .isEqualTo(exitCode);
        return output.toString(StandardCharsets.UTF_8);
    }

    @Test
    void eachRestoreRecognisesTheStoreOfTheOther() throws Exception {
        String path = "--path=" + folder.resolve("backup");
        String config = "--config=" + folder.resolve("server.properties");
        Path wrong = Files.writeString(folder.resolve("wrong"), "rsm.config.storage.root=" + folder.resolve("backup"));
        run(0, "backup", "create", path);

        assertThat(run(1, "backup", "restore", "--path=" + folder.resolve("bucket")))
                .contains("ottla remote restore");
        assertThat(run(2, "backup", "restore", config)).contains("ottla remote restore");
        Await.until(() -> !new SavedState(cluster.bucket).topics().isEmpty());
        run(0, "remote", "restore", config);
        assertThat(run(1, "remote", "restore", "--config=" + wrong)).contains("ottla backup restore");
        Files.writeString(wrong, "\nrsm.config.key.prefix=prod/", StandardOpenOption.APPEND);
        assertThat(run(1, "remote", "restore", "--config=" + wrong)).contains("ottla backup restore");
        assertThat(run(1, "backup", "restore", "--path=" + folder)).contains("ottla remote restore");
        assertThat(run(2, "restore", path)).contains("ottla backup restore");
        run(0, "backup", "restore", path, "--topic=orders=copy");
        assertThat(run(0, "remote", "restore", "--help")).contains("Usage: ottla remote restore", "--take-over");
    }

    @Test
    void dryRunsChangeNothing() throws Exception {
        assertThat(run(0, "remote", "export", "--dry-run", "--config=" + folder.resolve("server.properties")))
                .contains("Would create");
        assertThat(cluster.admin
                        .listTopics(new ListTopicsOptions().listInternal(true))
                        .names()
                        .get())
                .doesNotContain(KafkaSegmentTopic.NAME);
        assertThat(run(0, "balance", "--apply", "--dry-run", "--json")).contains("\"planned\"");
        assertThat(run(0, "drain", "--help")).contains("--dry-run");
    }
}
