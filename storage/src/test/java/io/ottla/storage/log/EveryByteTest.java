package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.append.AppendRequest;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.ColdRead;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Flips a bit in each byte of a small log's files, one byte at a time. The log must never return a record that was not
 * written, and any exception must name the partition.
 */
@Tag("full")
class EveryByteTest {
    private static final int BATCHES = 14;
    private final Map<Long, String> written = new HashMap<>();
    private SimulatedDisk intact;
    private long recoveryPoint;

    @BeforeEach
    void fill() {
        LogTestBed bed = bed(new SimulatedDisk(1));
        bed.open();
        bed.log.producers().configure(new ProducerSettings(86_400_000, false));
        for (int i = 0; i < BATCHES; i++) {
            bed.nowMs += 100;
            BatchBuilder batch = new BatchBuilder().producer(7 + i % 3, (short) 0, i / 3);
            if (i % 3 == 1) {
                batch.transactional();
            }
            String value = "value " + i;
            batch.append(
                    bed.nowMs, ("k" + i % 4).getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8));
            written.put(((StageResult.Appended) bed.append(batch)).firstOffset(), value);
            if (i % 3 == 1) {
                bed.log.stage(
                        LogTestBed.marker(7 + i % 3, (short) 0, i % 2 == 0, bed.nowMs),
                        new AppendRequest(AppendOrigin.COORDINATOR, 0, bed.nowMs));
                bed.log.write();
            }
        }
        recoveryPoint = bed.log.logEndOffset();
        bed.log.closing().close();
        intact = bed.simulatedDisk();
    }

    private static LogTestBed bed(SimulatedDisk disk) {
        return new LogTestBed(disk, LogTestBed.LOG_DIR)
                .with("cleanup.policy", "compact,delete")
                .with("min.cleanable.dirty.ratio", 0)
                .with("segment.bytes", 500)
                .with("index.interval.bytes", 80);
    }

    @Test
    void damageAfterACleanStopChangesNoRecord() throws IOException {
        damageAll(true);
    }

    @Test
    void damageAfterAKillChangesNoRecord() throws IOException {
        damageAll(false);
    }

    private void damageAll(boolean clean) throws IOException {
        LogTestBed names = bed(intact.afterKill());
        int tried = 0;
        for (String name : names.names()) {
            long size = names.disk.stat(names.folder.resolve(name)).sizeBytes();
            for (long at = 0; at < size; at++) {
                SimulatedDisk damaged = intact.afterKill();
                damaged.flipBit(names.folder.resolve(name), at * 8 + at % 8);
                try {
                    use(bed(damaged), clean, name.endsWith(".log"));
                } catch (StorageFailure | CorruptLogException told) {
                    assertThat(told).as("%s, byte %d", name, at).hasMessageContaining("t-0");
                } catch (RuntimeException | AssertionError failure) {
                    throw new AssertionError(name + ", byte " + at, failure);
                }
                tried++;
            }
        }
        assertThat(tried).isGreaterThan(2000);
    }

    /**
     * Opens the log, reads it, searches by time, appends, compacts, and closes it.
     *
     * @param clean whether to open the log as after a clean stop, and not as after a kill
     * @param records whether the damaged file holds the records, and not an index or a snapshot
     */
    private void use(LogTestBed bed, boolean clean, boolean records) {
        bed.nowMs = 5_000_000;
        bed.open(0, clean ? recoveryPoint : 0, clean);
        readAll(bed, clean, records);
        for (long timestamp = 1_000_000; timestamp < 1_001_500; timestamp += 300) {
            Optional<FoundOffset> found = bed.offsetForTimestamp(timestamp);
            assertThat(found.map(FoundOffset::offset).orElse(0L)).isNotNegative();
        }
        bed.log.abortedTransactions(0, bed.log.logEndOffset());
        long offset = bed.append("another");
        assertThat(offset).isEqualTo(bed.log.logEndOffset() - 1);
        bed.log.roll(bed.nowMs);
        bed.compact();
        bed.log.closing().close();
    }

    /** Reads the log as a fetch does: data from the disk is checked first. */
    private void readAll(LogTestBed bed, boolean clean, boolean records) {
        long next = bed.log.logStartOffset();
        while (next < bed.log.logEndOffset()) {
            Optional<ColdRead> cold = bed.log.coldReads().before(next, 1, ColdRead.Check.RECORDS);
            cold.ifPresent(ColdRead::run);
            if (cold.isPresent() && bed.log.coldReads().ended(cold.get()) == 0) {
                assertThat(records)
                        .as("the damaged file holds records, since offset %d is reported as damaged", next)
                        .isTrue();
                return;
            }
            LogSlice slice = (LogSlice) bed.log.read(next, 1, AtLeast.ONE_BATCH, bed.log.logEndOffset());
            RecordBatch batch = RecordBatch.at(LogTestBed.bytes(slice), 0);
            slice.release();
            // Damage may give the first batch of a .log file a higher offset. After a kill, recovery accepts that
            // offset, since compaction may have removed the records before it.
            check(batch, clean || !records);
            assertThat(batch.nextOffset()).isGreaterThan(next);
            next = batch.nextOffset();
        }
    }

    private void check(RecordBatch batch, boolean offsetsToo) {
        assertThat(batch.isCrcValid()).isTrue();
        if (!batch.isControl()) {
            try (RecordReader reader = RecordReader.open(batch, 1 << 20)) {
                while (reader.hasNext()) {
                    BatchRecord record = reader.next();
                    String value = LogTestBed.text(record.value());
                    assertThat(written).containsValue(value);
                    if (offsetsToo) {
                        assertThat(written).containsEntry(record.offset(), value);
                    }
                }
            }
        }
    }
}
