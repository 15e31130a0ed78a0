package io.ottla.broker.cli;

import static io.ottla.broker.provision.Resources.AUTHORIZER;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A user deletes topics, and lists, purges and undeletes them, as far as the ACLs allow. */
@Tag("full")
@Timeout(120)
class BinCommandsTest {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String JOURNALED = " flush.messages=1 file.delete.delay.ms=1d";
    private static final List<Integer> PORTS = FreePorts.pick(2);
    private static final ShortFormUser ADMIN =
            new ShortFormUser(List.of("--bootstrap-server=localhost:" + PORTS.getFirst()));

    @TempDir
    private static Path folder;

    private static Ottla broker;

    @BeforeAll
    static void start() {
        broker = Ottla.start(Settings.builder()
                .data(folder.resolve("data"))
                .set(
                        "listeners",
                        "PLAINTEXT://localhost:" + PORTS.getFirst() + ",SASL_PLAINTEXT://localhost:" + PORTS.getLast())
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set("listener.name.sasl_plaintext.plain.sasl.jaas.config", MODULE + "user_ann=secret;")
                .set("authorizer.class.name", AUTHORIZER)
                .set("super.users", "User:ANONYMOUS")
                .set("log.segment.delete.delay.ms", "0")
                .build());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static ShortFormUser ann() throws IOException {
        Path file = Files.write(
                folder.resolve("ann"),
                List.of(
                        "security.protocol=SASL_PLAINTEXT",
                        "sasl.mechanism=PLAIN",
                        "sasl.jaas.config=" + MODULE + "username=ann password=secret;"));
        return new ShortFormUser(
                List.of("--bootstrap-server=localhost:" + PORTS.getLast(), "--command-config=" + file));
    }

    private static void fill(String topic, int records, String settings) {
        ADMIN.run(0, "topics create " + topic + " -p 2" + settings);
        Map<String, Object> config = Map.of("bootstrap.servers", "localhost:" + PORTS.getFirst());
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            IntStream.range(0, records).forEach(i -> {
                var _ = producer.send(new ProducerRecord<>(topic, i % 2, null, "value of " + topic));
            });
        }
    }

    private static void delete(String topic, int entries) {
        assertThat(ADMIN.run(0, "topics delete --force " + topic)).contains("'ottla topics undelete " + topic);
        Await.until(
                Duration.ofMinutes(1),
                () -> "no live log",
                () -> foldersOf(topic).stream().allMatch(name -> name.endsWith("-delete")));
        awaitBin(list ->
                list.lines().filter(line -> line.startsWith(topic + " ")).count() == entries);
    }

    private static void awaitBin(Predicate<String> shows) {
        Await.until(Duration.ofMinutes(1), () -> "the bin", () -> shows.test(ADMIN.run(0, "bin list")));
    }

    private static List<String> foldersOf(String topic) {
        return Stream.of(folder.resolve("data").toFile().list())
                .filter(name -> name.matches(topic + "[-.].*"))
                .toList();
    }

    private static List<Path> filesWithValuesOf(String topic) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder.resolve("data"))) {
            for (Path file : files.filter(path -> path.toString().matches(".*(journal/.|[.]log)"))
                    .toList()) {
                try {
                    if (Files.readString(file, ISO_8859_1).contains("value of " + topic)) {
                        found.add(file);
                    }
                } catch (NoSuchFileException ofAnotherTest) {
                    // Its topic was deleted meanwhile.
                }
            }
        }
        return found;
    }

    @Test
    void aDeletedTopicComesBackWithItsSettings() {
        fill("orders", 10, " retention.ms=30d");
        delete("orders", 1);

        assertThat(ADMIN.run(0, "topics undelete orders --dry-run"))
                .contains("Would bring back the topic orders, with up to 10 records");
        assertThat(ADMIN.run(1, "topics describe orders")).contains("orders");
        assertThat(ADMIN.run(0, "topics undelete orders")).contains("Brought back the topic orders");

        assertThat(ADMIN.run(0, "topics describe orders")).contains("retention.ms=2592000000");
        assertThat(ADMIN.run(1, "topics delete orders")).contains("loses up to 10 records");
        assertThat(ADMIN.run(0, "bin list")).doesNotContain("orders");
        assertThat(ADMIN.run(1, "topics undelete orders")).contains("the bin has nothing of a topic orders");
    }

    @Test
    void aTakenNameIsLeftAloneAndTwoTopicsOfOneNameNeedAnId() {
        fill("twice", 4, "");
        delete("twice", 1);
        fill("twice", 6, "");
        delete("twice", 2);
        fill("twice", 1, "");
        String id = ADMIN.run(0, "bin list")
                .lines()
                .filter(line -> line.matches("twice +the topic +4 .*"))
                .findFirst()
                .orElseThrow()
                .strip()
                .replaceAll(".* ", "");

        assertThat(ADMIN.run(1, "topics undelete twice")).contains("Choose one by --id");
        assertThat(ADMIN.run(1, "topics undelete twice --as twice --id=" + id)).contains("overwrites nothing");
        assertThat(ADMIN.run(0, "topics undelete twice --id=" + id))
                .contains("as twice-restored, with up to 4 records");

        assertThat(ADMIN.run(1, "topics delete twice")).contains("loses up to 1 record");
    }

    @Test
    void anEmptyingNamesTheUndeleteWhereTheBinApplies() {
        fill("drained", 2, "");
        fill("app-repartition", 2, "");

        assertThat(ADMIN.run(0, "topics empty drained --force")).contains("'ottla topics undelete drained'");
        assertThat(ADMIN.run(0, "topics empty app-repartition --force")).doesNotContain("undelete");
    }

    @Test
    void aPurgeNeedsConsentAndLeavesNoFiles() throws IOException {
        fill("secrets", 3, JOURNALED);
        fill("secrets", 3, JOURNALED + " --if-not-exists");
        delete("secrets", 1);

        assertThat(ADMIN.run(1, "bin purge secrets")).contains("up to 6 records", "--force");
        assertThat(ADMIN.run(1, "bin purge secrets secrest --force")).contains("nothing of a topic secrest");
        assertThat(filesWithValuesOf("secrets"))
                .anyMatch(file -> file.toString().contains("journal"));
        assertThat(foldersOf("secrets")).hasSize(2);
        assertThat(ADMIN.run(0, "bin purge secrets --force")).contains("Purged the topic secrets");

        assertThat(foldersOf("secrets")).isEmpty();
        assertThat(filesWithValuesOf("secrets")).isEmpty();
    }

    @Test
    void aPurgeNeedsConsentEvenIfNoRecordsAreCounted() {
        fill("hollow", 2, "");
        ADMIN.run(0, "topics empty hollow --force");
        delete("hollow", 1);

        assertThat(ADMIN.run(1, "bin purge hollow")).contains("any records of the topic hollow");
    }

    /** A log that was never flushed has no file of its leader epochs. */
    @Test
    void aLargeLogInTheBinNeedsNoRecovery() {
        fill("large", 2, " ottla.acks.all.flush.enable=false");
        Map<String, Object> config = Map.of("bootstrap.servers", "localhost:" + PORTS.getFirst());
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 49; i++) {
                assertThat(producer.send(new ProducerRecord<>("large", 1, null, "-".repeat(100_000))))
                        .succeedsWithin(Duration.ofMinutes(1));
            }
        }

        delete("large", 1);

        Path log = foldersOf("large-1").stream()
                .map(folder.resolve("data")::resolve)
                .findAny()
                .orElseThrow();
        Await.until(
                Duration.ofMinutes(1),
                () -> "a recovery point at the end",
                () -> contentOf(log.resolve(".bin-label").toFile()).contains("\"recoveryPoint\":50"));
        assertThat(log.resolve("leader-epoch-checkpoint")).hasContent("0\n1\n0 0");
    }

    @Test
    void aDeletionCanSkipTheBin() throws IOException {
        fill("erased", 3, JOURNALED);
        fill("erased", 3, JOURNALED + " --if-not-exists");

        assertThat(ADMIN.run(0, "topics delete erased --force --skip-bin")).doesNotContain("undelete");

        assertThat(foldersOf("erased")).isEmpty();
        assertThat(filesWithValuesOf("erased")).isEmpty();
    }

    @Test
    void aRefusedDeletionLeavesTheBinOn() {
        fill("guarded", 3, " ottla.deletion.protection.enabled=true");

        assertThat(ADMIN.run(1, "topics delete guarded --force --skip-bin")).contains("protected");

        Await.until(
                Duration.ofMinutes(1),
                () -> "no key",
                () -> !ADMIN.run(0, "topics describe guarded").contains("ottla.bin"));
    }

    @Test
    void aTopicCanTurnTheBinOff() {
        fill("private", 3, " ottla.bin.enable=false");

        assertThat(ADMIN.run(0, "topics delete private --force")).doesNotContain("undelete");

        Await.until(
                Duration.ofMinutes(1),
                () -> "no files",
                () -> foldersOf("private").isEmpty());
    }

    @Test
    void aUserGetsOnlyWhatTheAclsAllow() throws IOException {
        fill("mine", 2, "");
        fill("theirs", 2, "");
        delete("mine", 1);
        delete("theirs", 1);
        ADMIN.run(0, "acls grant ann --read mine");

        assertThat(ann().run(0, "bin list")).contains("mine").doesNotContain("theirs");
        assertThat(ann().run(1, "topics undelete theirs --as mine")).contains("the bin has nothing");
        assertThat(ann().run(1, "topics undelete mine")).contains("you lack the right Alter on the cluster");
        assertThat(ann().run(1, "bin purge mine --force")).contains("you lack the right Delete on the topic mine");
        assertThat(ADMIN.run(0, "bin list")).contains("mine", "theirs");
    }

    @Test
    void theBinKeepsATopicOnlyForItsTime() {
        Settings.Builder settings = Settings.builder().listen("localhost", 0).temporaryData();
        try (Ottla without = Ottla.start(settings.build());
                Ottla brief =
                        Ottla.start(settings.set("ottla.bin.retention.ms", "1").build())) {
            assertThat(ShortFormUser.at(without.endpoints().getFirst()).run(1, "bin list"))
                    .contains("this cluster has no bin");
            ShortFormUser user = ShortFormUser.at(brief.endpoints().getFirst());
            user.run(0, "topics create brief");
            user.run(0, "topics delete brief");

            Await.until(
                    Duration.ofMinutes(1),
                    () -> "an empty bin",
                    () -> user.run(0, "bin list").contains("has nothing"));
        }
    }
}
