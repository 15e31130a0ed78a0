package io.ottla.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compose files for Kafka's, Confluent's and Bitnami's images work when only the image is replaced by Ottla's. The
 * Compose file in {@code docs/containers.md} works, too. The clients run on this machine, and use the published port.
 *
 * <p>The files run one after another. Debian's Podman restarts its DNS server for all networks whenever a container
 * starts or stops, and a lookup in another project would fail at that moment.
 */
@Cell(
        client = "Compose files",
        target = TargetKind.OTTLA,
        composes = true,
        inShortRun = {"apache-two-listeners", "bitnami-kraft", "confluent-topics", "ottla-check"})
class ComposeFilesTest {
    private static final int RECORDS = 20;

    private static final String CREATED_BY_COMPOSE = "made-by-compose";

    /** Matches a volume for the broker's data. The images have their data in different folders. */
    private static final Pattern DATA_VOLUME = Pattern.compile("(data|logs):/");

    private static final Duration TOPIC_CREATED_WITHIN = Duration.ofSeconds(120);

    @TempDir
    private Path folder;

    static List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(ComposeProject.FILES)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(".yaml"))
                    .map(file -> file.replace(".yaml", ""))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}", quoteTextArguments = false)
    @MethodSource("files")
    void aClientOutsideTheContainerUsesGroupsAndTransactions(String file, Engine engine) throws Exception {
        String text = Files.readString(ComposeProject.FILES.resolve(file + ".yaml"));
        try (ComposeProject project = new ComposeProject(engine, file, Files.createDirectory(folder.resolve(file)))) {
            project.up();
            String address = project.bootstrapServers();
            Clients.produceInTransaction(address, "events", RECORDS);
            assertThat(Clients.consume(address, "events")).as(project.logs()).isEqualTo(Clients.values(RECORDS));
            if (text.contains("healthcheck:")) {
                project.awaitHealth();
            }
            if (text.contains(CREATED_BY_COMPOSE)) {
                awaitTopicOfThreePartitions(project);
            }
            if (DATA_VOLUME.matcher(text).find()) {
                project.down();
                project.up();
                assertThat(Clients.consume(address, "events", "later-readers"))
                        .as("records after a restart with the same volume")
                        .isEqualTo(Clients.values(RECORDS));
            }
        }
    }

    private static void awaitTopicOfThreePartitions(ComposeProject project) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", project.bootstrapServers()))) {
            Await.until(TOPIC_CREATED_WITHIN, project::logs, () -> partitions(admin) == 3);
        }
    }

    private static int partitions(Admin admin) {
        try {
            return admin.describeTopics(List.of(CREATED_BY_COMPOSE))
                    .allTopicNames()
                    .get()
                    .get(CREATED_BY_COMPOSE)
                    .partitions()
                    .size();
        } catch (ExecutionException e) {
            return 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
