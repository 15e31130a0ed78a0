package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a damaged, cut or missing object is named, and that no topic opens without its records. */
@Tag("full")
@Timeout(300)
@Guarantee("damaged-backup")
class DamagedBackupTest {
    private static BackupSite backup;

    enum Harm {
        FLIP,
        CUT,
        LOSS
    }

    @BeforeAll
    static void save(@TempDir Path folder) throws Exception {
        backup = new BackupSite(folder, Map.of());
        for (String topic : List.of("orders", "other")) {
            backup.site.create(topic, Map.of());
            backup.site.send(topic, "a");
        }
        backup.succeed("create");
        for (String value : List.of("b", "c")) {
            backup.site.send("orders", value);
            backup.succeed("create");
        }
    }

    @AfterAll
    static void stop() {
        backup.close();
    }

    /** Returns the step that mends the file. In a pack, the flip hits an offset, which no batch's CRC covers. */
    private static AutoCloseable harm(Path file, Harm harm) throws IOException {
        byte[] intact = Files.readAllBytes(file);
        byte[] flipped = intact.clone();
        flipped[file.toString().endsWith(".log") ? 7 : intact.length / 2] ^= 1;
        switch (harm) {
            case FLIP -> Files.write(file, flipped);
            case CUT -> Files.write(file, Arrays.copyOf(intact, intact.length - 1));
            case LOSS -> Files.delete(file);
        }
        return () -> Files.write(file, intact);
    }

    @ParameterizedTest
    @CsvSource({
        "data,1,FLIP",
        "data,1,CUT",
        "data,2,LOSS",
        "index,1,FLIP",
        "index,2,CUT",
        "index,0,LOSS",
        "points,2,FLIP",
        "points,2,CUT",
        "backup.json,0,FLIP",
        "backup.json,0,LOSS"
    })
    void damageIsNamedAndTheRestoreGoesOnOnceItIsMended(String folder, int place, Harm harm) throws Exception {
        Path file = backup.objects(folder).get(place);
        String key = backup.folder.relativize(file).toString().replace('\\', '/');
        String copy = folder + harm;
        AutoCloseable mending = harm(file, harm);
        try (mending) {
            assertThat(backup.fail("validate", "--deep")).contains(key);
            assertThat(backup.run("validate").err().contains(key)).isEqualTo(!copy.equals("dataFLIP"));
            CommandRun restore = backup.run("restore", "--topic", "orders=" + copy);
            assertThat(restore.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(restore.err()).contains(key);
            assertThat(restore.out()).doesNotContain("Restored");
        }

        backup.succeed("validate", "--deep");
        backup.succeed("restore", "--topic", "orders=" + copy);
        assertThat(backup.read(copy)).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void anUnfinishedTopicIsAFindingAndHoldsUpNoOther() throws Exception {
        String servers = "--bootstrap-server=" + backup.site.broker.bootstrapServers();
        AutoCloseable mending = harm(backup.objects("data").get(1), Harm.FLIP);
        try (mending) {
            assertThat(backup.fail("restore", "--topic", "orders=half,other=whole"))
                    .contains("unfinished, and take no records: half.");
        }

        assertThat(backup.site.send("whole", "b")).isEqualTo(1);
        assertThat(CommandRun.of(MirrorProgram::new, "mirror", "promote", "BACKUP", "--now", servers)
                        .exitCode())
                .isEqualTo(ExitCode.FAILED);
        Await.until(() -> CommandRun.of(StatusProgram::new, "status", servers)
                .out()
                .contains("The restore of half has not ended"));
        try (var producer = backup.site.producer(Map.of())) {
            var waiting = producer.send(new ProducerRecord<>("half", "new"));
            backup.succeed("restore", "--topic", "orders=half,other=whole");
            assertThat(waiting.get().offset()).isEqualTo(3);
        }
    }

    @Test
    void onlyAnUnfinishedTopicLosesAGroupsOtherOffset(@TempDir Path folder) throws Exception {
        try (BackupSite own = new BackupSite(folder, Map.of("auto.create.topics.enable", "false"))) {
            own.site.create("orders", Map.of());
            own.site.send("orders", "a", "b");
            own.site.commit("billing", "orders", new OffsetAndMetadata(1));
            own.succeed("create");
            own.delete("orders");
            AutoCloseable mending = harm(own.objects("data").getFirst(), Harm.FLIP);
            own.fail("restore");
            mending.close();

            for (long expected : List.of(1L, 9L)) {
                own.site.commit("billing", "orders", new OffsetAndMetadata(9));
                own.succeed("restore");
                assertThat(own.site.committed("billing", "orders").offset()).isEqualTo(expected);
            }
        }
    }
}
