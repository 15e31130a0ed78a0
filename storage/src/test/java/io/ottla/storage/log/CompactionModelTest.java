package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.compaction.DirtyRange;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.compact.CompactionTask;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Compares a log with a simple model after random operations, while the log is compacted step by step. Compaction may
 * remove a record only if the record has no key, or if the compacted part has a later record with the same key.
 */
@Guarantee("compaction")
class CompactionModelTest {
    private static final int STEPS = 60;

    private record Expected(String key, String value) {}

    private LogTestBed bed;
    private Random random;
    private TreeMap<Long, Expected> model;
    private long modelStart;
    private long modelEnd;
    private long compactedTo;
    /** Compaction may have removed records before this offset, even if it is still running or was cancelled. */
    private long perhapsTo;

    private CompactionTask running;
    private int values;

    @Test
    @Seeded(600)
    void behavesLikeTheModel(Seeds seeds) {
        long compactions = seeds.sum(this::run);
        if (seeds.areMany()) {
            assertThat(compactions).as("number of compacted logs").isGreaterThan(seeds.count() / 3);
        }
    }

    private int run(long seed) {
        random = new Random(seed);
        model = new TreeMap<>();
        modelStart = 0;
        modelEnd = 0;
        compactedTo = 0;
        perhapsTo = 0;
        running = null;
        bed = LogTestBed.simulated(seed)
                .with("cleanup.policy", random.nextBoolean() ? "compact" : "compact,delete")
                .with("segment.bytes", 300 + random.nextInt(1500))
                .with("index.interval.bytes", random.nextInt(400))
                .with("min.cleanable.dirty.ratio", random.nextInt(3) * 0.3)
                .with("delete.retention.ms", Long.MAX_VALUE / 2)
                .with("retention.bytes", random.nextInt(3) == 0 ? 3_000 : -1);
        bed.own(bed.recover(0, 0, true), 1 + random.nextInt(8));
        for (int step = 0; step < STEPS; step++) {
            step();
            check();
        }
        return compactedTo > 0 ? 1 : 0;
    }

    private void step() {
        bed.nowMs += random.nextInt(1000);
        switch (random.nextInt(18)) {
            case 0, 1, 2, 3, 4 -> append();
            case 5 -> bed.log.roll(bed.nowMs);
            case 6 -> truncate();
            case 7, 8 -> bed.flush();
            case 9 -> applyRetention();
            case 10 -> deleteRecords();
            case 11 -> restart();
            case 12 -> kill();
            case 13, 14 -> begin();
            default -> goOn();
        }
    }

    private void append() {
        for (int i = random.nextInt(4); i >= 0; i--) {
            BatchBuilder batch = new BatchBuilder();
            for (int j = random.nextInt(4); j >= 0; j--) {
                String key = random.nextInt(40) == 0 ? null : "k" + random.nextInt(12);
                String value = random.nextInt(6) == 0 ? null : "v" + values++ + "x".repeat(random.nextInt(50));
                batch.append(bed.nowMs, bytes(key), bytes(value));
                model.put(modelEnd++, new Expected(key, value));
            }
            assertThat(bed.stage(batch.build())).isInstanceOf(StageResult.Appended.class);
        }
        bed.log.write();
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    // Compacting.

    private void begin() {
        if (running == null) {
            bed.log.updateHighWatermark(modelEnd);
            Optional<DirtyRange> due = bed.log.compactor().due(bed.nowMs);
            if (due.isPresent()) {
                running = bed.log
                        .compactor()
                        .begin(
                                due.get(),
                                bed.tools(random.nextBoolean() ? 1 << 20 : 24 * (3 + random.nextInt(10))),
                                bed.nowMs);
                perhapsTo = Math.max(perhapsTo, due.get().firstUncleanableOffset());
            }
        }
    }

    private void goOn() {
        if (running != null && !bed.log.compactor().take(running, running.next(), bed.nowMs)) {
            running = null;
            OptionalLong cleaned = bed.log.compactor().cleanedOffset();
            if (cleaned.isPresent() && cleaned.getAsLong() > compactedTo) {
                compactedTo = cleaned.getAsLong();
            }
            forget(compactedTo);
        }
    }

    /** Removes records from the model, as a finished compaction up to {@code end} does in the log. */
    private void forget(long end) {
        Map<String, Long> last = lastOffsets(end);
        model.headMap(end, false)
                .entrySet()
                .removeIf(entry -> entry.getValue().key() == null
                        || last.get(entry.getValue().key()) > entry.getKey());
    }

    private Map<String, Long> lastOffsets(long end) {
        Map<String, Long> last = new HashMap<>();
        model.headMap(end, false).forEach((offset, record) -> last.put(record.key(), offset));
        return last;
    }

    // Other operations.

    private void truncate() {
        long to = Math.max(perhapsTo, modelEnd - random.nextInt(20));
        if (random.nextInt(3) == 0 && to < modelEnd && to >= modelStart) {
            long batchStart = startOfBatch(to);
            if (batchStart >= perhapsTo) {
                bed.log.truncateTo(batchStart, bed.nowMs);
                model.tailMap(batchStart, true).clear();
                modelEnd = batchStart;
                // The log may start within that batch.
                modelStart = Math.min(modelStart, batchStart);
            }
        }
    }

    private long startOfBatch(long offset) {
        LogSlice slice = (LogSlice) bed.log.read(offset, 1, AtLeast.ONE_BATCH, modelEnd);
        long start = RecordBatch.at(LogTestBed.bytes(slice), 0).baseOffset();
        slice.release();
        return start;
    }

    private void applyRetention() {
        bed.log.updateHighWatermark(modelEnd);
        bed.log.retention().apply(bed.nowMs);
        bed.deleteDue();
        modelStart = bed.log.logStartOffset();
        model.headMap(modelStart, false).clear();
    }

    private void deleteRecords() {
        bed.log.updateHighWatermark(modelEnd);
        if (random.nextInt(3) == 0) {
            modelStart = Math.min(modelEnd, modelStart + random.nextInt(20));
            assertThat(bed.log.advanceLogStartOffset(modelStart)).isTrue();
            model.headMap(modelStart, false).clear();
        }
    }

    private void restart() {
        bed.cleanedOffset = bed.log.compactor().cleanedOffset();
        bed.log.closing().close();
        reopen(modelEnd, true);
    }

    /** The process dies, but the page cache survives. */
    private void kill() {
        bed.cleanedOffset = bed.log.compactor().cleanedOffset();
        long recoveryPoint = bed.log.recoveryPoint();
        bed.disk = ((SimulatedDisk) bed.disk).afterKill();
        reopen(recoveryPoint, false);
    }

    private void reopen(long recoveryPoint, boolean clean) {
        running = null;
        bed.deletions = new PendingDeletions();
        RecoveredLog found = bed.recover(modelStart, recoveryPoint, clean);
        assertThat(found.logEndOffset()).isEqualTo(modelEnd);
        bed.own(found, 1 + random.nextInt(8));
    }

    private void check() {
        assertThat(bed.log.logStartOffset()).isEqualTo(modelStart);
        assertThat(bed.log.logEndOffset()).isEqualTo(modelEnd);
        if (random.nextInt(3) == 0) {
            Map<Long, Expected> found = readAll();
            assertThat(model).containsAllEntriesOf(found);
            Map<String, Long> last = lastOffsets(perhapsTo);
            model.forEach((offset, record) -> {
                boolean superseded = offset < perhapsTo && (record.key() == null || last.get(record.key()) > offset);
                assertThat(superseded || found.containsKey(offset))
                        .as("%d: %s", offset, record)
                        .isTrue();
            });
            // Records that a cancelled compaction has removed do not return.
            model.keySet().retainAll(found.keySet());
        }
        if (modelEnd > modelStart) {
            long from = modelStart + random.nextInt((int) (modelEnd - modelStart));
            LogSlice slice = (LogSlice) bed.log.read(from, 1, AtLeast.ONE_BATCH, modelEnd);
            assertThat(slice.sizeInBytes()).as("a reader at %d can go on", from).isPositive();
            slice.release();
        }
    }

    private Map<Long, Expected> readAll() {
        Map<Long, Expected> found = new TreeMap<>();
        long next = modelStart;
        while (next < modelEnd) {
            LogSlice slice = (LogSlice) bed.log.read(next, 1, AtLeast.ONE_BATCH, modelEnd);
            ByteBuffer bytes = LogTestBed.bytes(slice);
            slice.release();
            assertThat(bytes.hasRemaining()).as("a batch at %d or later", next).isTrue();
            for (BatchRecord record : LogTestBed.records(bytes)) {
                if (record.offset() >= modelStart) {
                    found.put(record.offset(), new Expected(text(record.key()), text(record.value())));
                }
            }
            next = RecordBatch.at(bytes, 0).nextOffset();
        }
        return found;
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? null : LogTestBed.text(bytes);
    }
}
