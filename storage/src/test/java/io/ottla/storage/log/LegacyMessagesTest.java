package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.ColdRead;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.batch.BatchRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log from an old Kafka broker may begin with messages of the formats v0 and v1. Clients get them unchanged. */
class LegacyMessagesTest {
    private static final int MESSAGES = 40;
    private static final long FIRST_MS = 500_000;

    private final ByteBuffer messages = ByteBuffer.allocate(MESSAGES * 100);

    LegacyMessagesTest() {
        for (int i = 0; i < MESSAGES; i++) {
            putMessage(i, (byte) (i < MESSAGES / 2 ? 0 : 1));
        }
        messages.flip();
    }

    private void putMessage(int offset, byte magic) {
        int start = messages.position();
        messages.putLong(offset).putInt(0).putInt(0).put(magic).put((byte) 0);
        if (magic == 1) {
            messages.putLong(FIRST_MS + offset);
        }
        byte[] value = ("old " + offset).getBytes(StandardCharsets.UTF_8);
        messages.putInt(-1).putInt(value.length).put(value);
        CRC32 crc = new CRC32();
        crc.update(messages.array(), start + 16, messages.position() - start - 16);
        messages.putInt(start + 8, messages.position() - start - 12).putInt(start + 12, (int) crc.getValue());
    }

    private LogTestBed opened(Disk disk, Path logDir, boolean clean) throws IOException {
        return written(disk, logDir).open(0, clean ? MESSAGES : 0, clean);
    }

    /** Writes the messages to a log's folder, and does not open the log. */
    private LogTestBed written(Disk disk, Path logDir) throws IOException {
        LogTestBed bed = new LogTestBed(disk, logDir).with("index.interval.bytes", 200);
        try (DiskFile log = disk.open(bed.folder.resolve("00000000000000000000.log"), Disk.Mode.CREATE)) {
            log.write(0, messages.duplicate());
        }
        return bed;
    }

    @Test
    void newBatchesFollowLegacyMessages() throws IOException {
        for (boolean clean : new boolean[] {true, false}) {
            LogTestBed bed = opened(LogTestBed.simulated(1).disk, LogTestBed.LOG_DIR, clean);
            bed.append("new");
            bed.restart();

            assertThat(bed.log.logEndOffset()).isEqualTo(MESSAGES + 1);
            assertThat(bed.read(MESSAGES, 1000, MESSAGES + 1))
                    .extracting(BatchRecord::offset)
                    .containsExactly((long) MESSAGES);
            for (int offset = 0; offset < MESSAGES; offset++) {
                ColdRead cold = bed.log
                        .coldReads()
                        .before(offset, 1, ColdRead.Check.RECORDS)
                        .orElseThrow();
                cold.run();
                assertThat(bed.log.coldReads().ended(cold)).isPositive();
                assertThat(read(bed, offset).getLong(0)).isEqualTo(offset);
            }
        }
    }

    @Test
    void recoveryKeepsAShortMessageBehindADamagedOne() throws IOException {
        int lastBytes = 40;
        int lengthAt = messages.limit() - 2 * lastBytes + 8;
        assertThat(messages.getInt(lengthAt)).isEqualTo(lastBytes - 12);
        messages.putInt(lengthAt, 1_000_000);

        LogTestBed bed =
                written(LogTestBed.simulated(1).disk, LogTestBed.LOG_DIR).open(0, MESSAGES, false);

        assertThat(bed.log.logEndOffset()).isEqualTo(MESSAGES);
        assertThat(read(bed, MESSAGES - 1).getLong(0)).isEqualTo(MESSAGES - 1);
    }

    private static ByteBuffer read(LogTestBed bed, long offset) {
        LogSlice slice = (LogSlice) bed.log.read(offset, 1, AtLeast.ONE_BATCH, bed.log.logEndOffset());
        try {
            return LogTestBed.bytes(slice);
        } finally {
            slice.release();
        }
    }

    @Test
    void aWalkCountsTheOffsetsBeforeAMessageAsItsOwn() throws IOException {
        messages.clear();
        putMessage(9, (byte) 1);
        putMessage(MESSAGES - 1, (byte) 1);
        messages.flip();
        LogTestBed bed = opened(LogTestBed.simulated(1).disk, LogTestBed.LOG_DIR, false);
        List<String> ranges = new ArrayList<>();

        bed.log.walk().from(3, batch -> ranges.add(batch.baseOffset() + "-" + batch.lastOffset()));

        assertThat(ranges).containsExactly("3-9", "10-39");
    }

    @Test
    void findsLegacyMessagesByTimestamp() throws IOException {
        LogTestBed bed = opened(LogTestBed.simulated(1).disk, LogTestBed.LOG_DIR, false);

        assertThat(bed.offsetForTimestamp(FIRST_MS + 30)).contains(new FoundOffset(30, FIRST_MS + 30, -1));
        assertThat(bed.offsetForTimestamp(FIRST_MS + MESSAGES)).isEmpty();
    }

    @Test
    void returnsTheSameBytesAsKafka(@TempDir Path temp) throws IOException {
        LogTestBed bed = opened(new FileDisk(), temp.resolve("ours"), false);
        Path folder = opened(new FileDisk(), temp.resolve("theirs"), false).folder;
        try (ReferenceLog reference =
                new ReferenceLog(folder, Map.of("segment.bytes", "100000"), 0, false, bed.nowMs)) {
            FileRecords records = (FileRecords) reference.log().read(25, 100, FetchIsolation.LOG_END, true).records;
            ByteBuffer theirs = ByteBuffer.allocate(records.sizeInBytes());
            records.readInto(theirs, 0);
            LogSlice ours = (LogSlice) bed.log.read(25, 100, AtLeast.ONE_BATCH, MESSAGES);

            assertThat(LogTestBed.bytes(ours)).isEqualTo(theirs.rewind());
            ours.release();
        }
    }
}
