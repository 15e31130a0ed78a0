package io.ottla.broker.node.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that data folders can be formatted again after an interrupted format, whatever files it has left behind. */
class InterruptedFormatTest {
    private static final Path A = Path.of("/a").toAbsolutePath();
    private static final Path B = Path.of("/b").toAbsolutePath();
    private static final Path SNAPSHOT =
            A.resolve("__cluster_metadata-0").resolve("00000000000000000000-0000000000.checkpoint");

    /** Each format draws new ids, as a new process does. */
    private final Random random = new Random(1);

    @TempDir
    private Path temp;

    private Path config;

    @BeforeEach
    void configure() throws IOException {
        config = Files.write(temp.resolve("server.properties"), List.of("node.id=1", "log.dirs=" + A + "," + B));
    }

    private void format(SimulatedDisk disk) throws IOException, DataFolderException {
        FormatOptions options =
                new FormatOptions(config, "one", new FirstVoters.ThisNode(), Map.of(), Optional.empty(), true);
        new FolderFormat(options, random).run(disk, 1, line -> {});
    }

    @Test
    void aFormatCanBeRepeatedAfterAKillOrAPowerFailure() throws Exception {
        for (int seed = 0; seed < 20; seed++) {
            int operation = 1;
            while (diesIn(operation, seed)) {
                operation++;
            }
            assertThat(operation).isGreaterThan(10);
        }
    }

    /** Crashes a format in this disk operation, and formats again. Returns false if no crash occurred. */
    private boolean diesIn(int operation, int seed) throws Exception {
        SimulatedDisk disk = new SimulatedDisk(seed);
        disk.crashIn(operation);
        boolean died = false;
        try {
            format(disk);
        } catch (SimulatedCrash crash) {
            died = true;
        }
        SimulatedDisk next = seed % 2 == 0 ? disk.afterKill() : disk.afterPowerLoss();
        format(next);
        assertFormatted(next);
        return died;
    }

    @Test
    void aFormatCanBeRepeatedAfterTheDiskWasFull() throws Exception {
        SimulatedDisk disk = new SimulatedDisk(1);
        for (int bytes = 0; bytes < 1_500; bytes += 50) {
            disk = new SimulatedDisk(1);
            disk.limitSpace(bytes);
            try {
                format(disk);
            } catch (DataFolderException | DiskFullException full) {
                disk.limitSpace(Long.MAX_VALUE);
                format(disk);
            }
            assertFormatted(disk);
        }
        assertThat(disk.space(A).usableBytes())
                .as("the last format fits on the disk")
                .isLessThan(1_500);
    }

    /**
     * Up to version 4.3, Kafka's formatter first writes a bootstrap file. If this file stayed, its records would
     * replace the snapshot's.
     */
    @Test
    void aFormatCanFollowAnInterruptedOneByKafka() throws Exception {
        SimulatedDisk disk = new SimulatedDisk(1);
        for (Path folder : List.of(A, B)) {
            disk.createFolders(folder);
            AtomicFile.replace(disk, folder.resolve("bootstrap.checkpoint"), ByteBuffer.allocate(1));
        }
        format(disk);
        assertFormatted(disk);
        assertThat(disk.exists(A.resolve("bootstrap.checkpoint"))).isFalse();
    }

    /**
     * The marker of a clean stop contains a broker epoch, which is an offset of the old metadata log. The new log is
     * shorter. If the marker stayed, the first start would refuse the new log.
     */
    @Test
    void theMarkerOfACleanStopIsRemovedFromAnEmptiedFolder() throws Exception {
        SimulatedDisk disk = new SimulatedDisk(1);
        Path marker = A.resolve(".kafka_cleanshutdown");
        disk.createFolders(A);
        AtomicFile.replace(disk, marker, StandardCharsets.UTF_8.encode("{\"version\":0,\"brokerEpoch\":42}"));
        format(disk);
        assertFormatted(disk);
        assertThat(disk.exists(marker)).isFalse();
    }

    @Test
    void aFolderWithDataIsStillRefused() throws Exception {
        SimulatedDisk disk = new SimulatedDisk(1);
        format(disk);
        disk.delete(A.resolve("meta.properties"));
        AtomicFile.replace(disk, SNAPSHOT.resolveSibling("00000000000000000000.log"), ByteBuffer.allocate(1));
        assertThatThrownBy(() -> format(disk)).hasMessageContaining("the directory is not empty");
    }

    /**
     * Asserts that both folders are formatted. The snapshot must contain the id of folder A, which identifies this node
     * as a voter.
     */
    private static void assertFormatted(SimulatedDisk disk) throws IOException {
        assertThat(properties(disk, B)).containsEntry("cluster.id", "one");
        Uuid id = Uuid.parse(properties(disk, A).getProperty("directory.id"));
        assertThat(AtomicFile.read(disk, SNAPSHOT).orElseThrow().array())
                .containsSequence(Base64.getUrlDecoder().decode(id.toString()));
    }

    private static Properties properties(SimulatedDisk disk, Path folder) throws IOException {
        ByteBuffer content =
                AtomicFile.read(disk, folder.resolve("meta.properties")).orElseThrow();
        Properties properties = new Properties();
        properties.load(
                new StringReader(StandardCharsets.ISO_8859_1.decode(content).toString()));
        return properties;
    }
}
