package io.ottla.compat.provision;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Strimzi's classes write a file. Ottla starts with it, and Kafka gets it by {@code ottla apply}. */
@Tag("long")
@Timeout(600)
class DeclaredResourcesTest {
    @TempDir
    private static Path folder;

    private static Path file;
    private static Target ottla;
    private static Target kafka;
    private static String firstAnswer;

    @BeforeAll
    static void start() throws IOException {
        file = folder.resolve("strimzi.yaml");
        strimzi("write", file);
        ottla = TargetKind.OTTLA.create(settings("ottla").with("ottla.provision.files", file.toString()));
        ottla.launch();
        Await.until(Duration.ofMinutes(2), () -> "an answer to kcat", () -> {
            ToolResult listed =
                    ToolProcess.run(List.of("kcat", "-L", "-b", ottla.bootstrap()), null, Duration.ofMinutes(1));
            firstAnswer = listed.text();
            return listed.exitCode() == 0;
        });
        kafka = TargetKind.REFERENCE.create(settings("kafka"));
        kafka.launch();
        applyToKafka(file);
    }

    @AfterAll
    static void stop() {
        Stream.of(ottla, kafka).filter(Objects::nonNull).forEach(Target::close);
    }

    @Test
    void kcatSeesTheTopicsInItsFirstAnswer() {
        assertThat(firstAnswer).contains("\"orders\" with 3 partitions", "\"Prices_EU\" with 1 partitions");
    }

    @Test
    void kafkasToolsPrintTheSameForBothBrokersAfterAChange() throws IOException {
        String text = Files.readString(file)
                .replace("partitions: 3", "partitions: 4")
                .replace("shop-", "store-")
                .replaceAll(".*(retention.ms|requestPercentage).*\n", "");
        Path changed = Files.writeString(folder.resolve("changed.yaml"), text);
        for (Target broker : List.of(ottla, kafka)) {
            assertThat(command(broker, "apply", "-f", changed.toString()).errors())
                    .contains("from 2592000000 to 7200000");
        }

        textOf(command(ottla, "apply", "--force", "-f", changed.toString()));
        applyToKafka(changed);

        assertThat(wordsOfBoth("kafka-topics", "--describe"))
                .contains("PartitionCount: 4", "cleanup.policy=compact")
                .doesNotContain("retention");
        assertThat(wordsOfBoth("kafka-acls", "--list"))
                .contains("name=store-", "User:CN=audit", "DENY")
                .doesNotContain("shop-");
        assertThat(wordsOfBoth("kafka-configs", "--describe", "--entity-type=users"))
                .contains("SCRAM-SHA-512", "producer_byte_rate=1048576");
    }

    @Test
    void anExportOfKafkaPassesThroughStrimziAndAnEmptyOttlaUnchanged() throws IOException {
        String ofKafka = textOf(command(kafka, "export"));
        Path exported = Files.writeString(folder.resolve("exported.yaml"), ofKafka);

        strimzi("rewrite", exported);

        try (Target empty = TargetKind.OTTLA.create(settings("empty"))) {
            empty.start();
            textOf(command(empty, "apply", "-f", exported.toString()));
            assertThat(textOf(command(empty, "export")))
                    .isEqualTo(ofKafka)
                    .contains("Prices_EU", "tls-external", "quotas");
        }
    }

    private static TargetSettings settings(String name) throws IOException {
        return TargetSettings.in(Files.createDirectory(folder.resolve(name)))
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS")
                .with("log.retention.hours", "2");
    }

    /** Kafka's broker learns of a change after its controller has answered. */
    private static void applyToKafka(Path resources) {
        textOf(command(kafka, "apply", "--wait", "--force", "-f", resources.toString()));
        Await.until(
                Duration.ofMinutes(1),
                () -> "no difference",
                () -> command(kafka, "apply", "--check", "-f", resources.toString())
                                .exitCode()
                        == 0);
    }

    /** Returns the output of a tool, which must be the same for both brokers but for its order and the topics' ids. */
    private static String wordsOfBoth(String... tool) {
        String ofOttla = textOf(command(ottla, tool));
        assertThat(unordered(ofOttla)).containsExactlyInAnyOrderElementsOf(unordered(textOf(command(kafka, tool))));
        return ofOttla;
    }

    private static List<List<String>> unordered(String output) {
        return output.replaceAll("TopicId: \\S+", "")
                .lines()
                .map(line -> Arrays.stream(line.split("[\\s,]+", -1)).sorted().toList())
                .toList();
    }

    private static ToolResult command(Target broker, String... words) {
        List<String> all = Stream.concat(Stream.of(words), Stream.of("--bootstrap-server", broker.bootstrap()))
                .toList();
        return ToolProcess.run(Founding.BY_OTTLA.command(all), null, Duration.ofMinutes(3));
    }

    /** Runs from its source, since only the long tier has Strimzi's jars. */
    private static void strimzi(String step, Path resources) {
        Path source = Installation.root().resolve("compat-tests/clients/strimzi/StrimziResources.java");
        List<String> command = List.of(
                Installation.java().toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                source.toString(),
                step,
                resources.toString());
        textOf(ToolProcess.run(command, null, Duration.ofMinutes(3)));
    }

    private static String textOf(ToolResult result) {
        assertThat(result.exitCode()).as(result::toString).isZero();
        return result.text();
    }
}
