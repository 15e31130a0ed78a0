package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.json.Json;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.log.CutFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    /** Two batches have the offsets 10 to 29 and 30 to 49. The sector begins in one record, and ends in another. */
    @ParameterizedTest
    @CsvSource({"14, 17", "27, 33", "28, 48", "11, 29", "45, 49"})
    void theRecordsBesideAnUnreadableSectorArePrinted(int firstHit, int lastHit) throws Exception {
        byte[] bytes = twoBatches(Compression.NONE);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        int start = text.indexOf("value " + firstHit);
        int end = Math.min(bytes.length, start + (text.indexOf("value " + lastHit) - start) / 16 * 16 + 16);

        List<Map<String, Object>> printed = salvageWithSector(bytes, start, end);

        assertThat(printed)
                .map(record -> record.get("offset"))
                .isEqualTo(LongStream.range(10, 50)
                        .filter(offset -> offset < firstHit || offset > lastHit)
                        .boxed()
                        .toList());
        assertThat(printed).allSatisfy(record -> {
            assertThat(record.get("value")).isEqualTo(valueAt((Long) record.get("offset")));
            assertThat(record.get("state")).isIn("damaged", "committed");
        });
        assertThat(printed).anyMatch(record -> record.get("state").equals("damaged"));
    }

    @Test
    void aCompressedBatchGivesOnlyTrueRecordsFromBeforeTheSector() throws Exception {
        byte[] bytes = twoBatches(Compression.gzip().build());

        List<Map<String, Object>> printed = salvageWithSector(bytes, bytes.length - 32, bytes.length - 16);

        assertThat(printed)
                .hasSizeBetween(20, 39)
                .allMatch(record -> record.get("value").equals(valueAt((Long) record.get("offset"))));
    }

    private static String valueAt(long offset) {
        return "value " + offset + " ".repeat(40);
    }

    private static byte[] twoBatches(Compression compression) {
        ByteBuffer all = ByteBuffer.allocate(10_000);
        for (long baseOffset : List.of(10, 30)) {
            SimpleRecord[] records = LongStream.range(baseOffset, baseOffset + 20)
                    .mapToObj(offset -> new SimpleRecord(5, valueAt(offset).getBytes(StandardCharsets.UTF_8)))
                    .toArray(SimpleRecord[]::new);
            all.put(MemoryRecords.withRecords(baseOffset, compression, records).buffer());
        }
        return Arrays.copyOf(all.array(), all.position());
    }

    private List<Map<String, Object>> salvageWithSector(byte[] bytes, int start, int end) throws Exception {
        for (int position = start; position < end; position++) {
            bytes[position] = (byte) Sectors.FILLER.charAt((position - start) % Sectors.FILLER.length());
        }
        Path lost = file.resolveSibling(new CutFile(10, 1_000, 50, 50, 0, CutFile.Reason.LOST).name());
        Files.write(lost, bytes);
        assertThat(run("salvage", "--records", lost.toString())).isZero();
        List<Map<String, Object>> records = new ArrayList<>();
        for (String line : lines()) {
            records.add(Json.object(line));
        }
        return records;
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
