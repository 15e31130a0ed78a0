package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.json.Json;
import io.ottla.storage.log.CutFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the command {@code ottla salvage} on a file with the offsets 7 to 9, of which 7 was committed. */
class SalvageTest {
    private static final CutFile CUT = new CutFile(7, 1_000, 10, 8, 0, CutFile.Reason.DIVERGED);

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    Path data;

    private Path file;

    @BeforeEach
    void writeFile() throws IOException {
        file = Files.createDirectory(data.resolve("orders-0")).resolve(CUT.name());
        ByteBuffer all = ByteBuffer.allocate(1_000);
        long offset = CUT.firstOffset();
        for (byte[] value : Arrays.asList("a\nb".getBytes(StandardCharsets.UTF_8), new byte[] {-1}, null)) {
            all.put(MemoryRecords.withRecords(offset++, Compression.gzip().build(), new SimpleRecord(5, value))
                    .buffer());
        }
        Files.write(file, Arrays.copyOf(all.array(), all.position()));
    }

    private int run(String... args) {
        return new SalvageProgram(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(args);
    }

    private List<String> lines() {
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void theFilesOfADataFolderAreListed() {
        assertThat(run("salvage", data.toString())).isZero();
        assertThat(lines()).singleElement().asString().contains(file.toString(), "7 to 9", "1 known as committed");
    }

    @Test
    void recordsArePrintedWithoutLoss() {
        assertThat(run("salvage", "--records", file.toString())).isZero();
        assertThat(lines())
                .map(Json::object)
                .satisfiesExactly(
                        text -> assertThat(text)
                                .containsEntry("offset", 7L)
                                .containsEntry("state", "committed")
                                .containsEntry("value", "a\nb"),
                        binary -> assertThat(binary)
                                .containsEntry("state", "unconfirmed")
                                .containsEntry("valueBase64", "/w=="),
                        tombstone -> assertThat(tombstone).containsEntry("value", null));
    }

    /** The positions are in the length, the magic byte and the record of the first batch. */
    @ParameterizedTest
    @ValueSource(ints = {8, 11, 16, 65})
    void theRecordsAfterDamageArePrinted(int position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 2;
        Files.write(file, bytes);
        assertThat(run("salvage", "--records", data.toString())).isZero();
        assertThat(lines()).hasSize(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("damaged bytes");
    }

    @Test
    void aDeletionSparesSegmentsAndTheFilesOfARepair() throws IOException {
        Path segment = Files.createFile(file.resolveSibling("00000000000000000000.log"));
        Path ofRepair =
                Files.createFile(file.resolveSibling(new CutFile(7, 1_000, 10, 8, 0, CutFile.Reason.REPAIR).name()));
        assertThat(run("salvage", "--delete", "--records", data.toString())).isEqualTo(ExitCode.WRONG_USE);
        assertThat(file).exists();

        assertThat(run("salvage", "--delete", data.toString())).isZero();
        assertThat(file).doesNotExist();
        assertThat(List.of(segment, ofRepair)).allMatch(Files::exists);
    }

    @Test
    void theFolderOfARemovedReplicaIsReadAndGoesWithItsLastFile() throws Exception {
        Path stray = Files.move(file.getParent(), data.resolve("orders-0.0123-stray"));

        assertThat(run("salvage", "--records", data.toString())).isZero();
        assertThat(Json.object(lines().getFirst())).containsEntry("partition", "orders-0");
        assertThat(run("salvage", "--delete", data.toString())).isZero();
        assertThat(stray).doesNotExist();
    }

    @Test
    void oneWrongPathStopsAllDeletions() {
        assertThat(run("salvage", "--delete", data.toString(), "orders-1")).isEqualTo(ExitCode.WRONG_USE);
        assertThat(file).exists();
    }

    @Test
    void aMissingPathIsAWrongUse() {
        assertThat(run("salvage")).isEqualTo(ExitCode.WRONG_USE);
        assertThat(run("salvage", data.resolve("none").toString())).isEqualTo(ExitCode.WRONG_USE);
    }
}
