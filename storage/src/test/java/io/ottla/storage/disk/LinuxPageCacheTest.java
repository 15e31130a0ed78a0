package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks and advises the real kernel. The tests' JVM has native access. */
class LinuxPageCacheTest {
    private static final long CHUNK = PageCache.CHUNK_BYTES;

    private long nowMs;
    private final Disk disk = FileDisk.withPageCache(() -> 2 * CHUNK, () -> nowMs);
    private final PageCache pages = disk.pages();
    private Path file;

    @BeforeEach
    void writeFourChunks(@TempDir Path folder) throws IOException {
        assumeTrue(pages.canTell() && Files.getFileStore(folder).type().matches("ext4|xfs|overlay"));
        file = folder.resolve("segment");
        try (DiskFile open = disk.open(file, Disk.Mode.CREATE)) {
            open.write(0, ByteBuffer.allocate(4 * PageCache.CHUNK_BYTES));
            open.force();
        }
        // The first question examines the volume, and loads a page for that.
        assertThat(pages.lacks(file, 0, 1)).isFalse();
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

    /** A program that embeds the broker seldom enables native access, and needs the eviction after a failed fsync too. */
    @Test
    void anEvictionWorksWithoutTheOptionForNativeAccess() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process child = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), Eviction.class.getName(), file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(child.waitFor()).as(output).isZero();
        assertThat(pages.lacks(file, 0, CHUNK)).as(output).isTrue();
    }

    /** Evicts the first chunk of a file. */
    static final class Eviction {
        private Eviction() {}

        static void main(String[] args) {
            FileDisk.withPageCache(() -> 0, () -> 0).pages().evict(Path.of(args[0]), 0, PageCache.CHUNK_BYTES);
        }
    }

    @Test
    void theEndOfAFileIsLoadedWithoutItsStart() {
        PageAdvice.evict(file, 0, 4 * CHUNK);
        assertThat(pages.lacks(file, 4 * CHUNK - 1, 4 * CHUNK)).isTrue();

        pages.loadEnd(file, 10_000);

        assertThat(pages.lacks(file, 4 * CHUNK - 10_000, 4 * CHUNK)).isFalse();
        assertThat(pages.lacks(file, 0, 1)).isTrue();
    }

    /** On a real overlay, both cases are the same. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWritebackCleansThePagesAndKeepsThem(boolean isTakenForOverlay) throws IOException {
        PageCache advised = new LinuxPageCache(() -> CHUNK, () -> nowMs, new LinuxPageCache.ThisKernel() {
            @Override
            public String typeOf(Path folder) throws IOException {
                return isTakenForOverlay ? Volumes.OVERLAY : super.typeOf(folder);
            }
        });
        // The first half of the file stays clean, and would be evicted at once.
        try (DiskFile open = disk.open(file, Disk.Mode.WRITE)) {
            open.write(2 * CHUNK, ByteBuffer.allocate(2 * PageCache.CHUNK_BYTES));
        }

        AdvisedFile segment = advised.advised(file);
        segment.startWriteback(0, 4 * CHUNK);
        segment.close();

        assertThat(pages.lacks(file, 0, 4 * CHUNK)).isFalse();
        assumeTrue(!isTakenForOverlay || canPopulateMappings());
        assertThat(dirtySizes()).containsOnly("0 kB");
    }

    private static boolean canPopulateMappings() {
        return !System.getProperty("os.version").matches("([34]|5\\.(\\d|1[0-3]))\\..*");
    }

    /** The dirty bytes that Linux shows for a mapping of the whole file. */
    private List<String> dirtySizes() throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            MappedByteBuffer mapping =
                    channel.map(FileChannel.MapMode.READ_ONLY, 0, 4 * CHUNK).load();
            try {
                return Files.readAllLines(Path.of("/proc/self/smaps")).stream()
                        .dropWhile(line -> !line.endsWith(file.getParent().getFileName() + "/segment"))
                        .filter(line -> line.matches("(Shared|Private)_Dirty:.*"))
                        .limit(2)
                        .map(line -> line.replaceFirst(".*: *", ""))
                        .toList();
            } finally {
                Reference.reachabilityFence(mapping);
            }
        }
    }

    @Test
    void repeatedAdviceSharesOneDescriptorUntilTheFileIsClosed() throws IOException {
        assumeTrue(!Files.getFileStore(file).type().equals(Volumes.OVERLAY));
        AdvisedFile segment = pages.advised(file);

        segment.startWriteback(0, CHUNK);
        segment.startWriteback(CHUNK, 2 * CHUNK);
        assertThat(descriptors()).isEqualTo(1);

        segment.close();
        assertThat(descriptors()).isZero();
        segment.startWriteback(2 * CHUNK, 3 * CHUNK);
        assertThat(descriptors()).isZero();
    }

    private long descriptors() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.filter(this::isTheFile).count();
        }
    }

    private boolean isTheFile(Path descriptor) {
        try {
            return Files.isSameFile(descriptor, file);
        } catch (IOException closedMeanwhile) {
            return false;
        }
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
