package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka would take a half rebuilt log for complete. So it refuses the folder, until Ottla has finished the rebuild. */
@Tag("long")
@Guarantee("handover")
class LeftRebuildTest {
    private static final String TOPIC = "prices";
    private static final String ADVICE = "let_ottla_finish_before_starting_kafka";

    @TempDir
    private Path folder;

    @Test
    void kafkaTakesTheFolderOnlyAfterTheRebuild() throws Exception {
        // Only the nodes of a cluster rebuild logs.
        TargetSettings settings = TargetSettings.in(folder).withOpenController();
        Path log = settings.dataFolder().resolve(TOPIC + "-0");
        try (Target ottla = TargetKind.OTTLA.create(settings);
                Target kafka = TargetKind.REFERENCE.create(settings)) {
            ottla.start();
            write(ottla);
            var written = Contents.of(ottla).topics().get(TOPIC).records();
            ottla.stop();
            // The file of a rebuild that has just begun. Ottla removes it below only if it takes the name for its own.
            String rebuild = "rebuild-0-0-0-0-" + ADVICE + ".snapshot";
            Files.createFile(log.resolve(rebuild));

            kafka.launch();
            Await.until(Duration.ofMinutes(3), () -> "the refusal", () -> !kafka.isRunning());
            assertThat(kafka.stop()).as("exit code").isNotZero();
            assertThat(Files.readString(kafka.logFile())).contains(ADVICE);

            // No broker finishes the rebuild of a stray log.
            Path stray = Files.createDirectory(log.resolveSibling("former-0." + "0".repeat(32) + "-stray"));
            Files.createFile(stray.resolve(rebuild));
            ottla.start();
            Await.until(() -> rebuildsIn(log).isEmpty());
            ottla.stop();
            kafka.start();
            assertThat(Contents.of(kafka).topics().get(TOPIC).records()).isEqualTo(written);
        }
    }

    private static void write(Target node) throws Exception {
        Clients.createTopic(node, TOPIC, 1, Map.of());
        try (Producer<String, String> producer = Clients.producer(node, Map.of())) {
            for (String price : List.of("3", "4", "5")) {
                producer.send(new ProducerRecord<>(TOPIC, "pears", price)).get();
            }
        }
    }

    private static List<Path> rebuildsIn(Path log) throws IOException {
        try (Stream<Path> files = Files.list(log)) {
            return files.filter(file -> file.getFileName().toString().startsWith("rebuild-"))
                    .toList();
        }
    }
}
