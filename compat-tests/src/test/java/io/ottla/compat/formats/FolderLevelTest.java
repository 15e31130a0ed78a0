package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.FolderOwner;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what {@code docs/moving.md} says: the level of {@code metadata.version} decides which releases of Kafka can
 * open a data folder. {@link FolderOwner#FORMER_REFERENCE} is the Kafka release before {@link FolderOwner#REFERENCE}.
 */
@Tag("long")
class FolderLevelTest {
    private static final String LEVEL = "metadata.version";
    private static final int LEVEL_OF_4_4 = 33;
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private TargetSettings settings;

    @BeforeEach
    void chooseSettings() {
        settings = TargetSettings.in(folder);
    }

    /** 3.3 is the oldest release whose level Kafka can still read. */
    @ParameterizedTest
    @ValueSource(strings = {"3.3", "4.3"})
    void ottlaKeepsTheLevelOfAFormattedFolderUntilItIsRaised(String release) throws Exception {
        format(release);
        int formatted = use(FolderOwner.OTTLA, 0);
        assertThat(use(FolderOwner.FORMER_REFERENCE, 1)).isEqualTo(formatted);
        try (Target target = FolderOwner.OTTLA.create(settings)) {
            target.start();
            run(
                    "org.apache.kafka.tools.FeatureCommand",
                    "--bootstrap-server",
                    target.bootstrap(),
                    "upgrade",
                    "--release-version",
                    "4.4");
            Await.until(SOON, () -> "the level " + LEVEL_OF_4_4, () -> level(target) == LEVEL_OF_4_4);
            target.stop();
        }
        assertThat(use(FolderOwner.REFERENCE, 2)).isEqualTo(LEVEL_OF_4_4);
    }

    @Test
    void thePreviousKafkaReleaseRefusesANewerFolderAndLeavesItIntact() throws Exception {
        assertThat(use(FolderOwner.OTTLA, 0)).isEqualTo(LEVEL_OF_4_4);
        try (Target former = FolderOwner.FORMER_REFERENCE.create(settings)) {
            // The metadata loader and the controller each refuse the level, and the first of them ends the process.
            assertThatThrownBy(former::start)
                    .message()
                    .containsAnyOf(
                            "No MetadataVersion with feature level " + LEVEL_OF_4_4,
                            "featureLevel=" + LEVEL_OF_4_4 + "), but this controller only supports");
        }
        assertThat(use(FolderOwner.OTTLA, 1)).isEqualTo(LEVEL_OF_4_4);
    }

    /** Formats the data folder with Kafka's tool, at the level of {@code release}. */
    private void format(String release) throws IOException {
        String controller = settings.host() + ":" + settings.controllerPort();
        Path file = folder.resolve("format.properties");
        Files.write(
                file,
                List.of(
                        "process.roles=broker,controller",
                        "node.id=" + TargetSettings.NODE_ID,
                        "listeners=PLAINTEXT://" + settings.host() + ":" + settings.port() + ",CONTROLLER://"
                                + controller,
                        "controller.listener.names=CONTROLLER",
                        "controller.quorum.bootstrap.servers=" + controller,
                        "log.dirs=" + settings.dataFolder()));
        run(
                "kafka.tools.StorageTool",
                "format",
                "--standalone",
                "--cluster-id",
                "Y29tcGF0LXRlc3RzLW9uZQ",
                "--config",
                file.toString(),
                "--release-version",
                release);
    }

    private static void run(String tool, String... arguments) {
        ToolResult result = ReferenceTool.run(tool, List.of(arguments));
        assertThat(result.exitCode()).as(result::toString).isZero();
    }

    /**
     * Starts a broker on the folder, adds a record, and stops the broker. The offset of the new record shows that no
     * earlier record was lost.
     *
     * @param predecessors the number of earlier calls, each of which added a record
     * @return the folder's level
     */
    private int use(FolderOwner owner, int predecessors) throws Exception {
        try (Target target = owner.create(settings)) {
            target.start();
            if (predecessors == 0) {
                Clients.createTopic(target, "records", 1, Map.of());
            }
            try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
                long offset = producer.send(new ProducerRecord<>("records", "value"))
                        .get()
                        .offset();
                assertThat(offset).isEqualTo(predecessors);
            }
            int level = level(target);
            target.stop();
            return level;
        }
    }

    private static int level(Target target) {
        try (Admin admin = Clients.admin(target)) {
            return Clients.get(admin.describeFeatures().featureMetadata())
                    .finalizedFeatures()
                    .get(LEVEL)
                    .maxVersionLevel();
        }
    }
}
