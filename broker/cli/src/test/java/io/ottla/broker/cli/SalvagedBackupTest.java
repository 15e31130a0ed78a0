package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that damage costs only the damaged records, once the operator accepts that. */
@Tag("full")
@Timeout(300)
class SalvagedBackupTest {
    private static final int BATCH_BYTES = 70;

    private BackupSite backup;
    private MirrorSites.Site site;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        backup = new BackupSite(folder, Map.of("auto.create.topics.enable", "false"));
        site = backup.site;
        site.create("orders", Map.of());
    }

    @AfterEach
    void stop() {
        backup.close();
    }

    private void save(String... values) throws Exception {
        site.send("orders", values);
        backup.succeed("create");
    }

    /** Flips bytes, or flips them back. */
    private static void flip(Path file, int position, int count) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        for (int i = position; i < position + count; i++) {
            bytes[i] ^= 0x55;
        }
        Files.write(file, bytes);
    }

    /** Follows the advice of a restore that fails. */
    private String restoreAs(String name) {
        assertThat(backup.fail("restore", "--topic", "orders=" + name)).contains("--accept-incomplete");
        return backup.succeed("restore", "--topic", "orders=" + name, "--accept-incomplete");
    }

    private KafkaProducer<String, String> begin(String value) throws Exception {
        var producer = site.producer(Map.of("transactional.id", value, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", value, value)).get();
        return producer;
    }

    @Test
    void oneWrongByteCostsNoRecord() throws Exception {
        save("a", "b");
        save("c");
        flip(backup.objects("data").getFirst(), 66, 1);
        flip(backup.objects("index").getLast(), 40, 1);
        flip(backup.objects("backup.json").getFirst(), 30, 1);

        restoreAs("copy");
        assertThat(backup.read("copy")).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void aLostIndexAndADamagedOnlyPointCostNoRecord() throws Exception {
        save("a", "b");
        Files.delete(backup.objects("index").getFirst());
        restoreAs("copy");
        assertThat(backup.read("copy")).containsExactly("0=a", "1=b");

        flip(backup.objects("points").getFirst(), 40, 9);
        restoreAs("second");
        assertThat(backup.read("second")).containsExactly("0=a", "1=b");

        flip(backup.objects("spare").getLast(), 40, 9);
        assertThat(backup.fail("validate")).contains("spare/");
    }

    /** A tool that copies from a bad disk may leave out what it cannot read. */
    @Test
    void bytesThatHaveMovedReachNoOtherTopic() throws Exception {
        site.create("other", Map.of());
        site.send("orders", "a", "b", "c");
        site.send("other", "x", "y", "z");
        save();
        Path pack = backup.objects("data").getFirst();
        byte[] intact = Files.readAllBytes(pack);

        for (int lost : List.of(3 * BATCH_BYTES - 9, 3 * BATCH_BYTES)) {
            Files.write(pack, Arrays.copyOfRange(intact, lost, intact.length));
            backup.succeed("restore", "--topic", "orders=a" + lost + ",other=x" + lost, "--accept-incomplete");

            assertThat(backup.read("a" + lost)).isEmpty();
            assertThat(backup.read("x" + lost)).containsExactly("0=x", "1=y", "2=z");
        }
    }

    @Test
    void wrongBytesCostTheirBatch() throws Exception {
        site.configure("orders", "cleanup.policy", "compact");
        save("a", "b", "c");
        save("d");
        // In the offset, the length and the record.
        for (int position : List.of(5, 9, 64)) {
            flip(backup.objects("data").getFirst(), BATCH_BYTES + position, 3);
            assertThat(restoreAs("at" + position))
                    .contains("offsets 1 to 1 of at" + position + "-0", "deleted keys may return");
            assertThat(backup.read("at" + position)).containsExactly("0=a", "2=c", "3=d");
            flip(backup.objects("data").getFirst(), BATCH_BYTES + position, 3);
        }
    }

    @Test
    void missingAndCutObjectsFailTheDryRunAndChangeNothing() throws Exception {
        save("a");
        save("b", "c");
        site.create("other", Map.of());
        site.send("other", "x");
        save("d");
        save("e");
        List<Path> packs = backup.objects("data");
        Files.delete(packs.getFirst());
        Files.write(packs.get(1), Arrays.copyOf(Files.readAllBytes(packs.get(1)), BATCH_BYTES + 30));
        Files.delete(backup.objects("index").getLast());
        Files.delete(backup.objects("spare").getLast());
        backup.delete("orders");
        backup.delete("other");

        assertThat(backup.fail("restore", "--dry-run"))
                .contains(".log is missing", ".gz is missing", "100 bytes", "--exclude")
                .isEqualTo(backup.fail("restore"));
        assertThat(site.admin.listTopics().names().get()).isEmpty();
        backup.succeed("restore", "--exclude", "orders");
        restoreAs("orders");
        site.send("orders", "f");
        assertThat(backup.read("orders")).containsExactly("1=b", "3=d", "5=f");
    }

    @Test
    void aLostMarkerNeitherCommitsAbortedRecordsNorHoldsUpConsumers() throws Exception {
        try (var first = begin("x");
                var second = begin("y")) {
            save();
            first.abortTransaction();
            Await.until(() -> site.end("orders") == 3);
            save();
            // Two markers do not fit into the one lost offset, and take this record's.
            site.send("orders", "a");
            first.beginTransaction();
            first.send(new ProducerRecord<>("orders", "b")).get();
            first.commitTransaction();
            second.abortTransaction();
            save();
        }
        Files.delete(backup.objects("data").get(1));

        assertThat(restoreAs("copy")).contains("offsets 2 to 3 of copy-0", "Aborted 2 transactions");
        assertThat(backup.read("copy")).containsExactly("4=b");
    }

    @Test
    void aTransactionKeepsItsOutcomeIfTheDamagedBatchIsNoMarker() throws Exception {
        try (var producer = begin("x")) {
            site.send("orders", "a");
            producer.commitTransaction();
        }
        save();
        flip(backup.objects("data").getFirst(), BATCH_BYTES + 64, 3);

        restoreAs("copy");
        assertThat(backup.read("copy")).containsExactly("0=x");
    }
}
