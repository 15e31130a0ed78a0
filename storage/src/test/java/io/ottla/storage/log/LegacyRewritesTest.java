package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.partition.LogCopy;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.ColdRead;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Logs with messages of the formats v0 and v1 are compacted and copied. Kafka's classes write the messages, and read
 * the results.
 */
class LegacyRewritesTest {
    private static final String FILE = "00000000000000000000.log";
    private static final long DELETE_RETENTION_MS = 1_000;

    private final ByteBuffer messages = ByteBuffer.allocate(10_000);
    private final LogTestBed bed = LogTestBed.simulated(1)
            .with("cleanup.policy", "compact")
            .with("min.cleanable.dirty.ratio", 0)
            .with("index.interval.bytes", 1)
            .with("delete.retention.ms", DELETE_RETENTION_MS);
    private long nextOffset;

    record Format(int magic, CompressionType compression, TimestampType time) {}

    record Found(long offset, long timestamp, boolean hasAppendTime, CompressionType compression, String text) {}

    static Stream<Format> formats() {
        return Stream.of(CompressionType.NONE, CompressionType.GZIP, CompressionType.SNAPPY, CompressionType.LZ4)
                .flatMap(type -> Stream.of(
                        new Format(0, type, TimestampType.CREATE_TIME),
                        new Format(1, type, TimestampType.CREATE_TIME),
                        new Format(1, type, TimestampType.LOG_APPEND_TIME)));
    }

    @ParameterizedTest
    @MethodSource("formats")
    void compactionKeepsTheLastRecordOfEachKey(Format format) throws IOException {
        put(format, "a=1", "b=1", "=keyless");
        put(format, "c=1", "a=2", "b=", "d=1");
        put(format, "e=1", "c=2");
        open();
        bed.append(bed.keyed("d", "2"));
        List<Found> before = read(bed);

        compact();
        assertThat(read(bed)).isSubsetOf(before).map(Found::text).containsExactly("a=2", "b=", "e=1", "c=2", "d=2");

        bed.log.closing().close();
        bed.open(0, 0, false);
        compactAfterTombstonesExpire();
        assertThat(read(bed.restart())).map(Found::text).containsExactly("a=2", "e=1", "c=2", "d=2", "z=1");
    }

    @ParameterizedTest
    @MethodSource("formats")
    void aCopyHasTheSameRecords(Format format) throws IOException {
        put(format, "a=1", "b=", "=keyless");
        put(format, "a=2");
        open();
        LogTestBed target = new LogTestBed(bed.disk, Path.of("/other")).open();
        LogCopy copy = new LogCopy(target.log, new LogEnvironment(target.files, target.deletions, new Random(1)));

        long end = bed.log.logEndOffset();
        copy.add((LogSlice) bed.log.read(0, messages.capacity(), AtLeast.ONE_BATCH, end), 0, end, bed.nowMs);

        assertThat(read(target)).hasSize(4).isEqualTo(read(bed));
    }

    @Test
    void compactedMessagesAreFoundByTime() throws IOException {
        put(new Format(1, CompressionType.NONE, TimestampType.CREATE_TIME), "a=1", "b=1", "a=2", "c=1");
        open();

        compact();

        assertThat(bed.offsetForTimestamp(0)).contains(new FoundOffset(2, 102, -1));
        assertThat(bed.offsetForTimestamp(105)).contains(new FoundOffset(6, 106, -1));
    }

    @Test
    void aMessageThatIsTooLargeToUnpackStaysWithLaterTombstones() throws IOException {
        Format format = new Format(1, CompressionType.GZIP, TimestampType.CREATE_TIME);
        String large = "a=" + "x".repeat(LogTestBed.UNPACKED_BYTES_MAX);
        put(format, large);
        put(format, "a=", "b=1", "b=2");
        open();

        compact();
        compactAfterTombstonesExpire();

        assertThat(read(bed)).map(Found::text).containsExactly(large, "a=", "b=2", "z=1");
    }

    @Test
    void aDamagedMessageStopsTheCompaction() throws IOException {
        put(new Format(0, CompressionType.NONE, TimestampType.CREATE_TIME), "a=1", "a=2");
        open();
        messages.put(messages.position() - 1, (byte) '3');
        write();

        compact();

        assertThat(bed.log.compactor().cleanedOffset()).isEmpty();
        assertThat(AtomicFile.read(bed.disk, bed.folder.resolve(FILE))).contains(messages.flip());
    }

    /** Adds records of the form {@code key=value}; an empty part is null. Leaves gaps, like an earlier compaction. */
    private void put(Format format, String... records) {
        Compression compression = Compression.of(format.compression()).build();
        try (MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(1_000), (byte) format.magic(), compression, format.time(), nextOffset, 500)) {
            for (String record : records) {
                String[] parts = record.split("=", -1);
                builder.appendWithOffset(nextOffset, 100 + nextOffset, bytes(parts[0]), bytes(parts[1]));
                nextOffset += 2;
            }
            messages.put(builder.build().buffer());
        }
    }

    private void write() throws IOException {
        try (DiskFile log = bed.disk.open(bed.folder.resolve(FILE), Disk.Mode.CREATE)) {
            log.write(0, messages.duplicate().flip());
        }
    }

    private void open() throws IOException {
        write();
        bed.open(0, 0, false);
    }

    private void compact() {
        bed.log.roll(bed.nowMs);
        assertThat(bed.compact()).isTrue();
    }

    private void compactAfterTombstonesExpire() {
        bed.nowMs += DELETE_RETENTION_MS;
        bed.append(bed.keyed("z", "1"));
        compact();
    }

    /** Reads batch by batch, so that each is looked up in the index and checked. */
    private static List<Found> read(LogTestBed from) {
        List<Found> found = new ArrayList<>();
        for (long next = 0; next < from.log.logEndOffset(); ) {
            from.log.coldReads().before(next, 1, ColdRead.Check.RECORDS).ifPresent(cold -> {
                cold.run();
                assertThat(from.log.coldReads().ended(cold)).isPositive();
            });
            LogSlice slice = (LogSlice) from.log.read(next, 1, AtLeast.ONE_BATCH, from.log.logEndOffset());
            var batch = MemoryRecords.readableRecords(LogTestBed.bytes(slice)).firstBatch();
            slice.release();
            batch.ensureValid();
            batch.forEach(record -> found.add(new Found(
                    record.offset(),
                    record.timestamp(),
                    batch.timestampType() == TimestampType.LOG_APPEND_TIME,
                    batch.compressionType(),
                    text(record.key()) + "=" + text(record.value()))));
            next = batch.nextOffset();
        }
        return found;
    }

    private static byte[] bytes(String text) {
        return text.isEmpty() ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? "" : LogTestBed.text(bytes);
    }
}
