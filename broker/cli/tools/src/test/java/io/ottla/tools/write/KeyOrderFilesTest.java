package io.ottla.tools.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.placement.KeyOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the check of the keys' order does to the temporary directory. */
@EnabledOnOs(OS.LINUX)
class KeyOrderFilesTest {
    private static final long HEAP_BYTES = 1 << 20;
    private static final int FILES_OF_A_TABLE = 4;

    @TempDir
    private Path directory;

    private static long countLate(KeyOrder order, int partition, long timestampMs) {
        return new Random(1)
                .longs(50_000)
                .filter(key -> order.isLate(key, partition, 0, timestampMs, false))
                .count();
    }

    private long countMappedFiles() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/maps")).stream()
                .filter(line -> line.contains(directory.getFileName() + "/"))
                .count();
    }

    @Test
    void onlyThePresentTableTakesSpaceAndItsFilesHaveNoNames() throws IOException {
        KeyOrder order = new KeyOrder(HEAP_BYTES, directory, _ -> Long.MAX_VALUE);

        assertThat(countLate(order, 0, 2_000)).isZero();

        assertThat(order.causeOfMissedKeys()).isEmpty();
        assertThat(countMappedFiles()).isEqualTo(FILES_OF_A_TABLE);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aTableThatWouldTakeOverHalfOfTheFreeSpaceIsNotWritten() throws IOException {
        KeyOrder order = new KeyOrder(HEAP_BYTES, directory, _ -> 500 << 10);

        assertThat(countLate(order, 0, 2_000)).isZero();

        assertThat(order.causeOfMissedKeys().orElseThrow())
                .contains(directory + " has 500 KiB free, but needs 512 KiB", "java.io.tmpdir");
        assertThat(countMappedFiles()).isZero();
        assertThat(countLate(order, 1, 1_000)).as("the keys on the heap").isEqualTo(3_072);
    }

    @Test
    void aMissingDirectoryIsNamed() {
        KeyOrder order = new KeyOrder(HEAP_BYTES, directory.resolve("missing"), _ -> 0);

        assertThat(countLate(order, 0, 2_000)).isZero();

        assertThat(order.causeOfMissedKeys().orElseThrow()).contains("missing does not exist");
    }
}
