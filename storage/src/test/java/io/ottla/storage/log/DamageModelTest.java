package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.ColdRead;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.batch.BatchRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Damages one flushed batch, and possibly deletes, empties or shortens index files. All other batches must be read as
 * before. The damaged batch must not be read with wrong records.
 *
 * <p>The CRC of a batch does not cover its base offset. In a log with gaps between offsets, a wrong base offset looks
 * like another gap. So the test does not damage base offsets in such logs.
 */
class DamageModelTest {
    private static final int HEADER_BITS = 61 * 8;
    private static final int BASE_OFFSET_BITS = Long.SIZE;

    /** A batch and its position in a log file. */
    private record Written(String file, long position, int sizeBytes, Map<Long, String> records) {
        long firstOffset() {
            return records.keySet().iterator().next();
        }
    }

    @Test
    @Seeded(3_000)
    void readsAllBatchesAroundADamagedOne(Seeds seeds) {
        seeds.forEach(this::run);
    }

    /** With this seed, a wrong length points at bytes of the next batch that have the magic number. */
    @Test
    void recordBytesAreNotTakenForAHeader() throws IOException {
        run(482_602_951);
    }

    private void run(long seed) throws IOException {
        Random random = new Random(seed);
        LogTestBed bed = LogTestBed.simulated(seed)
                .with("segment.bytes", 400 + random.nextInt(3000))
                .with("index.interval.bytes", random.nextInt(600))
                .open();
        boolean gaps = random.nextInt(3) == 0;
        List<Written> all = fill(bed, random, gaps);
        long end = bed.log.logEndOffset();
        bed.log.closing().close();

        Written damaged = all.get(random.nextInt(all.size()));
        int bit = random.nextInt(
                gaps ? BASE_OFFSET_BITS : 0, random.nextBoolean() ? HEADER_BITS : damaged.sizeBytes() * 8);
        bed.simulatedDisk().flipBit(bed.folder.resolve(damaged.file()), damaged.position() * 8 + bit);
        damageIndexes(bed, random);
        boolean clean = random.nextBoolean();
        if (!clean) {
            bed.disk = ((SimulatedDisk) bed.disk).afterKill();
        }
        bed.open(0, end, clean);

        for (Written batch : all) {
            String what = "batch at " + batch.firstOffset() + ", bit " + bit + " of that at " + damaged.firstOffset();
            Optional<Map<Long, String>> read = fetch(bed, batch.firstOffset());
            if (batch.equals(damaged)) {
                // If the damaged batch is the last one, the log may end before it.
                read.filter(records -> !records.isEmpty())
                        .ifPresent(records -> assertThat(records.values())
                                .as(what)
                                .containsExactlyElementsOf(batch.records().values()));
            } else {
                assertThat(read).as(what).contains(batch.records());
            }
        }
    }

    private static List<Written> fill(LogTestBed bed, Random random, boolean gaps) {
        List<Written> all = new ArrayList<>();
        for (int i = 5 + random.nextInt(30); i > 0; i--) {
            bed.nowMs += random.nextInt(100);
            String[] values = new String[1 + random.nextInt(random.nextBoolean() ? 2 : 12)];
            Map<Long, String> records = new LinkedHashMap<>();
            long first = bed.log.logEndOffset() + (gaps && random.nextInt(4) == 0 ? 1 + random.nextInt(40) : 0);
            for (int j = 0; j < values.length; j++) {
                values[j] = "value " + random.nextInt(1000);
                records.put(first + j, values[j]);
            }
            ByteBuffer batch = bed.replicated(first, 0, values);
            int sizeBytes = batch.remaining();
            bed.stage(batch, AppendOrigin.REPLICATION);
            bed.log.write();
            LogSlice slice = (LogSlice) bed.log.read(first, 1, AtLeast.ONE_BATCH, bed.log.logEndOffset());
            String file = "%020d.log".formatted(slice.segmentBaseOffset());
            all.add(new Written(file, slice.position(), sizeBytes, records));
            slice.release();
        }
        return all;
    }

    private static void damageIndexes(LogTestBed bed, Random random) throws IOException {
        for (String name : bed.names()) {
            if (name.endsWith("index") && random.nextInt(6) == 0) {
                if (random.nextBoolean()) {
                    bed.disk.delete(bed.folder.resolve(name));
                } else {
                    try (DiskFile index = bed.disk.open(bed.folder.resolve(name), Disk.Mode.WRITE)) {
                        index.truncate(random.nextBoolean() ? 0 : index.size() / 2);
                    }
                }
            }
        }
    }

    /** Returns the records that a client gets for an offset. Empty when the client gets an error. */
    private static Optional<Map<Long, String>> fetch(LogTestBed bed, long offset) {
        Optional<ColdRead> cold = offset < bed.log.logEndOffset()
                ? bed.log.coldReads().before(offset, 1, ColdRead.Check.RECORDS)
                : Optional.empty();
        cold.ifPresent(ColdRead::run);
        if (cold.isPresent() && bed.log.coldReads().ended(cold.get()) == 0) {
            return Optional.empty();
        }
        Map<Long, String> records = new LinkedHashMap<>();
        if (offset < bed.log.logEndOffset()) {
            for (BatchRecord record : bed.read(offset, 1, bed.log.logEndOffset())) {
                records.put(record.offset(), LogTestBed.text(record.value()));
            }
        }
        return Optional.of(records);
    }
}
