package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** A killed node leaves a journal. Programs that know none refuse its folder, until the node has stopped cleanly. */
@Tag("long")
@Guarantee("handover")
class LeftJournalTest {
    /** Release 1.0.0, the last one without a journal. */
    private static final String OLDER_HOME = "ottla.older.home";

    private static final String TOPIC = "orders";
    private static final String JOURNAL = "ottla-journal";
    private static final String BARRIER = ".kafka_cleanshutdown";
    private static final int PARTITIONS = 3;
    private static final int RECORDS_OF_EACH = 10;

    @TempDir
    private Path folder;

    @Test
    void kafkaTakesTheFolderOnlyAfterACleanStop() throws Exception {
        check(TargetKind.REFERENCE::create, BARRIER);
    }

    @Test
    @EnabledIfSystemProperty(named = OLDER_HOME, matches = ".+")
    void anOlderReleaseTakesTheFolderOnlyAfterACleanStop() throws Exception {
        check(
                settings -> new OttlaProcess(settings, Path.of(System.getProperty(OLDER_HOME))),
                "cannot be used: Is a directory");
    }

    private void check(Function<TargetSettings, Target> program, String refusal) throws Exception {
        TargetSettings settings = TargetSettings.in(folder).with("log.flush.interval.messages", "1");
        try (Target ottla = TargetKind.OTTLA.create(settings);
                Target other = program.apply(settings)) {
            ottla.start();
            write(ottla);
            var written = Contents.of(ottla).topics().get(TOPIC).records();
            assertThat(written).hasSize(PARTITIONS).allMatch(records -> records.size() == RECORDS_OF_EACH);
            ottla.kill();
            Map<String, Integer> left = checksums(settings.dataFolder());
            assertThat(left).containsKey(JOURNAL + "/0");

            other.launch();
            Await.until(Duration.ofMinutes(3), () -> "the refusal", () -> !other.isRunning());
            assertThat(other.stop()).as("exit code").isNotZero();
            assertThat(Files.readString(other.logFile())).contains(refusal);
            assertThat(checksums(settings.dataFolder())).isEqualTo(left);

            ottla.start();
            ottla.stop();
            other.start();
            assertThat(Contents.of(other).topics().get(TOPIC).records()).isEqualTo(written);
        }
    }

    private static void write(Target node) throws Exception {
        Clients.createTopic(node, TOPIC, PARTITIONS, Map.of());
        try (Producer<String, String> producer = Clients.producer(node, Map.of())) {
            for (int number = 0; number < PARTITIONS * RECORDS_OF_EACH; number++) {
                producer.send(new ProducerRecord<>(TOPIC, number % PARTITIONS, null, "order " + number))
                        .get();
            }
        }
    }

    /** Leaves out the metadata log. It is never in the journal, and Kafka's controller starts before its broker. */
    private static Map<String, Integer> checksums(Path data) throws IOException {
        Map<String, Integer> checksums = new TreeMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = data.relativize(file).toString();
                if (Stream.of(TOPIC, JOURNAL, BARRIER).anyMatch(name::startsWith)) {
                    checksums.put(name, Arrays.hashCode(Files.readAllBytes(file)));
                }
            }
        }
        return checksums;
    }
}
