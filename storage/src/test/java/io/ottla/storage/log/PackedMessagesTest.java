package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.read.FoundOffset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.zip.CRC32;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.FileRecords.TimestampAndOffset;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests searches by time in compressed messages of format v1, which logs from old Kafka brokers may have. */
class PackedMessagesTest {
    private static final String FILE = "00000000000000000000.log";

    private final ByteBuffer messages = ByteBuffer.allocate(10_000);

    @ParameterizedTest
    @EnumSource(names = {"GZIP", "SNAPPY", "LZ4"})
    void findsTheSameRecordsAsKafka(CompressionType type, @TempDir Path temp) throws IOException {
        Compression compression = Compression.of(type).build();
        put(0, compression, TimestampType.CREATE_TIME, 100, 130, 120);
        put(3, compression, TimestampType.CREATE_TIME, 140, 150, 150, 110);
        LogTestBed bed = written(new FileDisk(), temp.resolve("ours")).open(0, 0, false);
        Path folder = written(new FileDisk(), temp.resolve("theirs")).folder;

        try (ReferenceLog reference = new ReferenceLog(folder, Map.of(), 0, false, bed.nowMs)) {
            for (long timestamp = 95; timestamp < 155; timestamp += 5) {
                assertThat(bed.offsetForTimestamp(timestamp))
                        .as("at %s", timestamp)
                        .isEqualTo(find(reference, timestamp));
            }
            assertThat(bed.log.search().maxTimestamp())
                    .isEqualTo(find(reference, ListOffsetsRequest.MAX_TIMESTAMP))
                    .contains(new FoundOffset(4, 150, -1));
        }
    }

    private static Optional<FoundOffset> find(ReferenceLog reference, long timestamp) {
        Optional<TimestampAndOffset> found = reference
                .log()
                .fetchOffsetByTimestamp(timestamp, Optional.empty())
                .timestampAndOffsetOpt();
        return found.map(record -> new FoundOffset(record.offset, record.timestamp, -1));
    }

    @Test
    void ignoresMessagesBeforeTheLogStart() throws IOException {
        put(0, Compression.gzip().build(), TimestampType.CREATE_TIME, 100, 110, 120);
        LogTestBed bed = written(new SimulatedDisk(1), LogTestBed.LOG_DIR).open(1, 3, true);

        assertThat(bed.offsetForTimestamp(50)).contains(new FoundOffset(1, 110, -1));
    }

    @Test
    void messagesStampedByTheBrokerHaveItsTime() throws IOException {
        put(0, Compression.gzip().build(), TimestampType.LOG_APPEND_TIME, 100, 110, 120);
        LogTestBed bed = written(new SimulatedDisk(1), LogTestBed.LOG_DIR).open(0, 3, true);

        assertThat(bed.offsetForTimestamp(115)).map(FoundOffset::offset).contains(0L);
    }

    @Test
    void skipsAMessageThatCannotBeUnpacked() throws IOException {
        put(0, Compression.gzip().build(), TimestampType.CREATE_TIME, 100, 110);
        // Destroys the first bytes of the gzip data, and corrects the message's checksum.
        messages.putShort(34, (short) 0);
        CRC32 crc = new CRC32();
        crc.update(messages.array(), 16, messages.position() - 16);
        messages.putInt(12, (int) crc.getValue());
        put(2, Compression.gzip().build(), TimestampType.CREATE_TIME, 120);
        LogTestBed bed = written(new SimulatedDisk(1), LogTestBed.LOG_DIR).open(0, 3, true);

        assertThat(bed.offsetForTimestamp(50)).contains(new FoundOffset(2, 120, -1));
    }

    private void put(long offset, Compression compression, TimestampType type, long... timestamps) {
        SimpleRecord[] records = LongStream.of(timestamps)
                .mapToObj(timestamp -> new SimpleRecord(timestamp, new byte[100]))
                .toArray(SimpleRecord[]::new);
        messages.put(MemoryRecords.withRecords(RecordBatch.MAGIC_VALUE_V1, offset, compression, type, records)
                .buffer());
    }

    /** Writes the messages to a log's folder, but does not open the log. */
    private LogTestBed written(Disk disk, Path logDir) throws IOException {
        LogTestBed bed = new LogTestBed(disk, logDir);
        try (DiskFile log = disk.open(bed.folder.resolve(FILE), Disk.Mode.CREATE)) {
            log.write(0, messages.duplicate().flip());
        }
        return bed;
    }
}
