package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes flush each record to ext4 on thin volumes, whose store is full for a while. */
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Guarantee("failed-fsync")
class ThinVolumeTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"0", "1048576"})
    void aRestartWithoutARemountLosesNoRecord(String journalBytes) throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofMinutes(1))) {
            found(nodes, journalBytes, false);
            for (int id : ALL) {
                nodes.disk(id).fillStore();
            }
            writeUntilRefused(nodes);
            for (int id : ALL) {
                nodes.disk(id).makeRoomInStore();
            }
            nodes.kill(1, 2, 3);
            nodes.start(1, 2, 3);
            nodes.awaitInSync();
            nodes.numbers().write(100);

            assertNoLossAfterRemount(nodes);
        }
    }

    @Test
    void theJournalKeepsItsRecordsIfAnotherProgramTakesTheError() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofMinutes(1))) {
            found(nodes, "1048576", true);
            for (int i = 0; i < 20; i++) {
                // The journal's files get all their blocks.
                nodes.numbers().write(50);
            }
            for (int id : ALL) {
                nodes.disk(id).fillStore();
            }
            write(nodes);
            for (int id : ALL) {
                String sync = "sync " + nodes.disk(id).folder() + "/data/numbers-*/*.log";
                assertThat(nodes.terminal().run(sync).errors()).contains("numbers-");
                nodes.disk(id).makeRoomInStore();
            }
            writeUntilRefused(nodes);
            StatusAnswer status = nodes.terminal().status();

            assertNoLossAfterRemount(nodes);
            assertThat(status.text()).contains("folder-offline", "thin volume", "restart the broker");
        }
    }

    /** @param hasSecondDisk true for a sound disk with the metadata log, so that the nodes keep running */
    private static void found(ThreeNodes nodes, String journalBytes, boolean hasSecondDisk) throws Exception {
        ProcessCluster.Mount thinVolume = node -> SmallDisk.mountThin(node, 96 << 20);
        for (int id : ALL) {
            TargetSettings settings = nodes.node(id).settings();
            if (hasSecondDisk) {
                assumeTrue(nodes.cluster().mountSpareDisk(id, thinVolume), SmallDisk.MISSING);
                Path thin = Files.createDirectory(nodes.disk(id).folder().resolve("data"));
                settings = settings.with("log.dirs", thin + "," + settings.dataFolder())
                        .with("metadata.log.dir", settings.dataFolder().toString());
            } else {
                assumeTrue(nodes.cluster().mountDisk(id, thinVolume), SmallDisk.MISSING);
            }
            nodes.configure(
                    id,
                    settings.with("log.flush.interval.messages", "1").with("ottla.journal.max.bytes", journalBytes));
        }
        nodes.found();
    }

    private static void writeUntilRefused(ThreeNodes nodes) throws InterruptedException {
        int left = 60;
        while (left > 0 && write(nodes)) {
            left--;
        }
    }

    private static boolean write(ThreeNodes nodes) throws InterruptedException {
        try (Producer<Long, byte[]> producer = nodes.numbers()
                .producer(Map.of("request.timeout.ms", 4_000, "delivery.timeout.ms", 6_000, "max.block.ms", 6_000))) {
            producer.partitionsFor(Numbers.TOPIC);
            return nodes.numbers().send(producer, 12);
        } catch (KafkaException noNodeAnswers) {
            return false;
        }
    }

    private static void assertNoLossAfterRemount(ThreeNodes nodes) throws Exception {
        nodes.kill(1, 2, 3);
        for (int id : ALL) {
            nodes.disk(id).mountAgain();
        }
        nodes.start(1, 2, 3);

        assertThat(nodes.numbers().read().missing()).as("lost records").isZero();
        nodes.awaitRepair();
    }
}
