package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks and advises the real kernel. The tests' JVM has native access. */
class LinuxPageCacheTest {
    private static final long CHUNK = PageCache.CHUNK_BYTES;

    private long nowMs;
    private final Disk disk = FileDisk.withPageCache(() -> 2 * CHUNK, () -> nowMs);
    private final PageCache pages = disk.pages();
    private Path file;

    @BeforeEach
    void writeFourChunks(@TempDir Path folder) throws IOException {
        assumeTrue(pages.canTell() && Files.getFileStore(folder).type().matches("ext4|xfs"));
        file = folder.resolve("segment");
        try (DiskFile open = disk.open(file, Disk.Mode.CREATE)) {
            open.write(0, ByteBuffer.allocate(4 * PageCache.CHUNK_BYTES));
            open.force();
        }
    }

    @Test
    void onlyTheOldestHistoryIsEvicted() throws IOException {
        pages.wroteHistory(file, CHUNK, 2 * CHUNK);
        nowMs += PageCache.TRUSTED_MS;
        pages.readHistory(file, 2 * CHUNK + 5, 3 * CHUNK);
        assertThat(pages.lacks(file, 0, 4 * CHUNK)).isFalse();

        pages.readHistory(file, 3 * CHUNK, 4 * CHUNK);

        assertThat(pages.lacks(file, CHUNK, 2 * CHUNK)).isTrue();
        assertThat(pages.lacks(file, 7, 2 * CHUNK))
                .as("a question loads nothing")
                .isTrue();
        assertThat(pages.lacks(file, 7, CHUNK)).isFalse();
        assertThat(pages.lacks(file, 2 * CHUNK, 4 * CHUNK)).isFalse();
        assertThat(Files.readAllBytes(file)).hasSize(4 * PageCache.CHUNK_BYTES);
        assertThat(pages.lacks(file, 0, 4 * CHUNK)).isFalse();
    }

    @Test
    void theEndOfAFileIsLoadedWithoutItsStart() {
        PageAdvice.evict(file, 0, 4 * CHUNK);
        assertThat(pages.lacks(file, 4 * CHUNK - 1, 4 * CHUNK)).isTrue();

        pages.loadEnd(file, 10_000);

        assertThat(pages.lacks(file, 4 * CHUNK - 10_000, 4 * CHUNK)).isFalse();
        assertThat(pages.lacks(file, 0, 1)).isTrue();
    }

    @Test
    void historyThatIsAboutToBeSentStays() {
        pages.readHistory(file, 0, 4 * CHUNK);
        assertThat(pages.lacks(file, 0, 4 * CHUNK)).isFalse();
    }

    @Test
    void shortAndMissingFilesStayAsTheyAre() {
        Path missing = file.resolveSibling("missing");
        pages.wroteHistory(missing, 0, CHUNK);
        pages.loadEnd(missing, 1);
        pages.loadNames(missing);
        assertThat(pages.lacks(missing, 0, CHUNK)).isFalse();
        assertThat(pages.lacks(file, 0, 5 * CHUNK)).isFalse();
        assertThat(file).hasSize(4 * CHUNK);
        assertThat(missing).doesNotExist();
    }
}
