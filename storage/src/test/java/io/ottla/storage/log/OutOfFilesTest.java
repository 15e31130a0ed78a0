package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.compact.CompactionTask;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.producer.ProducerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** If the process cannot open more files, the log loses no acknowledged record, and can be used again later. */
class OutOfFilesTest {
    private final LogTestBed bed = LogTestBed.simulated(1);

    @Test
    void aFailedReadSucceedsOnceFilesCanBeOpened() {
        bed.open();
        bed.append("a");
        allowOpenFiles(0);
        assertThatThrownBy(() -> bed.log.read(0, 1, AtLeast.ONE_BATCH, 1))
                .isInstanceOfSatisfying(
                        Shortage.class,
                        shortage -> assertThat(shortage.concernsLogDir()).isFalse())
                .hasMessageContaining("Too many open files");
        allowOpenFiles(Integer.MAX_VALUE);
        assertThat(bed.readAll(0)).containsOnlyKeys(0L);
    }

    @Test
    void flushesMoreSegmentsThanItCanKeepOpen() {
        bed.with("segment.ms", 1).open();
        for (int i = 0; i < 200; i++) {
            bed.nowMs += 2;
            bed.append("a");
        }
        allowOpenFiles(250);

        for (int step = 0; step < 200; step++) {
            bed.log.flushes().due(bed.nowMs).ifPresent(flush -> {
                flush.run();
                bed.log.flushes().complete(flush);
            });
        }

        assertThat(bed.log.recoveryPoint()).isEqualTo(199);
    }

    @Test
    void undoesAFailedWriteAsSoonAsPossible() {
        bed.open();
        bed.append("a");
        bed.stage(bed.batch("b"));
        allowOpenFiles(0);
        assertThatThrownBy(bed.log::write).isInstanceOf(Shortage.class);
        assertThatThrownBy(() -> bed.stage(bed.batch("c"))).isInstanceOf(Shortage.class);
        allowOpenFiles(Integer.MAX_VALUE);
        assertThat(bed.append("d")).isEqualTo(1);
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 0, false);
        assertThat(bed.readAll(0)).containsEntry(0L, "a").containsEntry(1L, "d").hasSize(2);
    }

    @Test
    void aTruncationWaitsUntilAFailedWriteIsUndone() {
        bed.open();
        bed.append("a");
        bed.stage(bed.batch("b"));
        allowOpenFiles(0);
        assertThatThrownBy(bed.log::write).isInstanceOf(Shortage.class);

        assertThatThrownBy(() -> bed.log.truncateFullyAndStartAt(5, bed.nowMs)).isInstanceOf(Shortage.class);

        allowOpenFiles(Integer.MAX_VALUE);
        bed.log.truncateFullyAndStartAt(5, bed.nowMs);
        assertThat(bed.append("c")).isEqualTo(5);
    }

    /** Consumers may read before the failed write is undone. They need the last stable offset. */
    @Test
    void keepsTheLastStableOffsetUntilAFailedWriteIsUndone() {
        bed.open();
        bed.log.producers().configure(new ProducerSettings(86_400_000, false));
        bed.append("a");
        bed.log.roll(bed.nowMs);
        bed.append(bed.builder("x").producer(7, (short) 0, 0).transactional());
        bed.log.updateHighWatermark(2);
        bed.stage(bed.batch("b"));
        bed.files.closeAll();
        bed.simulatedDisk()
                .inject((operation, path) -> operation == Operation.WRITE || path.endsWith("00000000000000000000.log")
                        ? Optional.of(new OutOfFilesException("Too many open files", null))
                        : Optional.empty());
        assertThatThrownBy(bed.log::write).isInstanceOf(Shortage.class);
        assertThat(bed.log.lastStableOffset()).isEqualTo(1);
        bed.simulatedDisk().heal();
        bed.append("c");
        assertThat(bed.log.lastStableOffset()).isEqualTo(1);
    }

    @Test
    void finishesACompactionBeforeAFailedWriteIsUndone() {
        bed.with("cleanup.policy", "compact")
                .with("min.cleanable.dirty.ratio", 0)
                .open();
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2"));
        bed.log.roll(bed.nowMs);
        bed.flush();
        bed.log.updateHighWatermark(2);
        CompactionTask task = bed.log
                .compactor()
                .begin(bed.log.compactor().due(bed.nowMs).orElseThrow(), bed.tools(1 << 20), bed.nowMs);
        bed.stage(bed.batch("b"));
        allowOpenFiles(0);
        assertThatThrownBy(bed.log::write).isInstanceOf(Shortage.class);
        bed.run(task);
        allowOpenFiles(Integer.MAX_VALUE);
        assertThat(bed.append("c")).isEqualTo(2);
    }

    @Test
    void aFailedFlushSucceedsOnceFilesCanBeOpened() {
        bed.with("index.interval.bytes", 0).open();
        bed.append("a");
        bed.append("b");
        bed.log.roll(bed.nowMs);
        bed.append("c");
        allowOpenFiles(2);
        assertThatThrownBy(() -> bed.log.flushes().begin(3)).isInstanceOf(Shortage.class);
        allowOpenFiles(Integer.MAX_VALUE);
        bed.log.flushes().flushAll();
        bed.disk = bed.simulatedDisk().afterPowerLoss();
        bed.open(0, 3, false);
        assertThat(bed.readAll(0)).hasSize(3);
        assertThat(bed.log.recoveryPoint()).isEqualTo(3);
    }

    /**
     * At random moments, the log can open only a few files, or none. It must hold exactly the records that it has
     * written, in order: all of a successful write, and perhaps the first ones of a failed write.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void holdsExactlyTheWrittenRecords(long seed) {
        Random random = new Random(seed);
        bed.with("segment.bytes", 700).with("index.interval.bytes", 50).open();
        List<String> taken = new ArrayList<>();
        int refused = 0;
        for (int i = 0; i < 300; i++) {
            allowOpenFiles(random.nextInt(4) == 0 ? random.nextInt(4) : Integer.MAX_VALUE);
            List<String> tried = new ArrayList<>();
            try {
                for (int batch = random.nextInt(4); batch >= 0; batch--) {
                    String value = "value " + i + " " + batch;
                    bed.stage(bed.batch(value));
                    tried.add(value);
                }
                bed.log.write();
                taken.addAll(tried);
            } catch (Shortage shortage) {
                refused++;
                // Batches that were staged before a roll may have been written.
                int written = (int) bed.log.logEndOffset() - taken.size();
                taken.addAll(tried.subList(0, written));
            }
            if (random.nextInt(40) == 0) {
                allowOpenFiles(Integer.MAX_VALUE);
                bed.disk = bed.simulatedDisk().afterKill();
                bed.open(0, 0, false);
            }
        }
        allowOpenFiles(Integer.MAX_VALUE);
        assertThat(refused).isPositive();
        assertThat(bed.readAll(0).values()).containsExactlyElementsOf(taken);
        bed.restart();
        assertThat(bed.readAll(0).values()).containsExactlyElementsOf(taken);
    }

    /** Closes all files of the log. From now on, the log can have at most {@code most} files open. */
    private void allowOpenFiles(int most) {
        SimulatedDisk disk = bed.simulatedDisk();
        bed.files.closeAll();
        disk.limitOpenFiles(most);
    }
}
