package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.compact.CompactionTask;
import io.ottla.storage.log.flush.FlushTask;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.batch.BatchBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a log on a full disk. A failed write changes nothing. Later writes succeed when there is space again. */
class FullDiskTest {
    private final LogTestBed bed = LogTestBed.simulated(1);

    @Test
    void undoesAFailedWriteAndGoesOn() {
        bed.open();
        bed.append("a");
        bed.stage(bed.batch("b"));
        bed.stage(bed.batch("c"));
        leaveRoomFor(100);
        assertThatThrownBy(bed.log::write)
                .isInstanceOfSatisfying(
                        Shortage.class, full -> assertThat(full.logDir()).isEqualTo(LogTestBed.LOG_DIR))
                .hasMessageContaining("No space left on device");
        assertThat(bed.log.hasStaged()).isFalse();
        assertThat(bed.readAll(0)).containsOnlyKeys(0L);
        makeRoom();
        assertThat(bed.append("d")).isEqualTo(1);
        restartAfterKill();
        assertThat(bed.readAll(0)).containsEntry(0L, "a").containsEntry(1L, "d").hasSize(2);
    }

    @Test
    void acceptsTheRefusedBatchOfAProducerLater() {
        bed.open();
        bed.append(numbered(0));
        bed.stage(numbered(1).build());
        leaveRoomFor(10);
        assertThatThrownBy(bed.log::write).isInstanceOf(Shortage.class);
        makeRoom();
        assertThat(bed.append(numbered(1))).isInstanceOf(StageResult.Appended.class);
        assertThat(bed.append(numbered(1))).isInstanceOf(StageResult.Duplicate.class);
        assertThat(bed.log.logEndOffset()).isEqualTo(2);
    }

    @Test
    void keepsATransactionOpenIfItsMarkerCannotBeWritten() {
        bed.open();
        bed.log.producers().configure(new ProducerSettings(86_400_000, false));
        bed.append(numbered(0).transactional());
        bed.log.updateHighWatermark(1);
        for (long room : new long[] {0, 10, 34, 60}) {
            leaveRoomFor(room);
            assertThatThrownBy(this::abort).as("%d bytes left", room).isInstanceOf(Shortage.class);
            assertThat(bed.log.lastStableOffset()).isZero();
            assertThat(bed.log.abortedTransactions(0, 10)).isEmpty();
        }
        makeRoom();
        abort();
        bed.log.updateHighWatermark(2);
        assertThat(bed.log.lastStableOffset()).isEqualTo(2);
        assertThat(bed.log.abortedTransactions(0, 10)).hasSize(1);
    }

    private void abort() {
        bed.stage(LogTestBed.marker(7, (short) 0, false, bed.nowMs), AppendOrigin.COORDINATOR);
        bed.log.write();
    }

    @Test
    void keepsTheSegmentIfThereIsNoSpaceForANewOne() {
        bed.open();
        bed.append("a");
        for (String suffix : List.of(".snapshot", ".log", ".index", ".timeindex")) {
            refuse((operation, path) -> (operation == Operation.CREATE || operation == Operation.WRITE)
                    && path.toString().endsWith(suffix));
            assertThatThrownBy(() -> bed.log.roll(bed.nowMs)).as(suffix).isInstanceOf(Shortage.class);
            makeRoom();
            bed.append("after " + suffix);
        }
        assertThat(bed.log.segmentCount()).isEqualTo(1);
        assertThat(bed.names().stream().filter(name -> name.endsWith(".log"))).hasSize(1);
        bed.log.roll(bed.nowMs);
        bed.append("z");
        restartAfterKill();
        assertThat(bed.readAll(0)).hasSize(6).containsEntry(5L, "z");
        assertThat(bed.log.segmentCount()).isEqualTo(2);
    }

    @Test
    void dropsASegmentIfItsFirstBatchCannotBeWritten() {
        bed.with("segment.bytes", 300).open();
        bed.append("a");
        bed.stage(bed.replicated(10, 0, "x".repeat(300)), AppendOrigin.REPLICATION);
        refuse((operation, path) ->
                operation == Operation.WRITE && path.toString().endsWith(".log"));
        assertThatThrownBy(bed.log::write).isInstanceOf(Shortage.class);
        makeRoom();
        assertThat(bed.append("b")).isEqualTo(1);
        restartAfterKill();
        assertThat(bed.readAll(0)).containsEntry(0L, "a").containsEntry(1L, "b").hasSize(2);
    }

    @Test
    void deletesOldSegmentsWithoutSpaceForANewOne() {
        bed.with("retention.ms", 10).open();
        bed.append("a");
        bed.log.roll(bed.nowMs);
        bed.append("b");
        bed.log.updateHighWatermark(2);
        bed.nowMs += 1_000;
        refuse((operation, path) -> operation == Operation.CREATE);
        assertThat(bed.log.retention().apply(bed.nowMs)).isEqualTo(1);
        assertThat(bed.readAll(1)).containsOnlyKeys(1L);
    }

    @Test
    void deletesOldSegmentsWithoutSpaceForTheirNewNames() {
        bed.with("retention.ms", 10).open();
        bed.append("a");
        bed.log.roll(bed.nowMs);
        bed.append("b");
        bed.log.updateHighWatermark(2);
        bed.nowMs += 1_000;
        leaveRoomFor(0);
        assertThat(bed.log.retention().apply(bed.nowMs)).isEqualTo(1);
        assertThat(bed.names()).noneMatch(name -> name.startsWith("00000000000000000000.log"));
        assertThat(bed.simulatedDisk().space(bed.folder).usableBytes()).isPositive();
    }

    @Test
    void losesNoRecordIfTheLogCannotBeClosedCleanly() {
        bed.open();
        for (int i = 0; i < 20; i++) {
            bed.append(numbered(i));
        }
        leaveRoomFor(0);
        assertThatThrownBy(bed.log.closing()::begin)
                .isInstanceOfSatisfying(
                        Shortage.class,
                        full -> assertThat(full.concernsLogDir()).isFalse());
        FlushTask task = bed.log.flushes().begin(20).orElseThrow();
        task.run();
        bed.log.closing().end(task);
        bed.disk = bed.simulatedDisk().afterPowerLoss();
        bed.open(0, 0, false);
        assertThat(bed.readAll(0)).hasSize(20);
    }

    /**
     * A follower empties its log when the leader has deleted all of the follower's records. This must also work on a
     * full disk.
     */
    @Test
    void emptiesTheLogWithoutSpaceForAProducerSnapshot() {
        bed.open();
        bed.append(numbered(0));
        refuse((operation, path) ->
                operation == Operation.WRITE && path.toString().endsWith(".snapshot"));
        bed.log.truncateFullyAndStartAt(5, bed.nowMs);
        assertThat(bed.names()).noneMatch(name -> name.endsWith(".snapshot"));
        makeRoom();
        assertThat(bed.append("a")).isEqualTo(5);
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(5, 5, false);
        assertThat(bed.readAll(5)).containsOnlyKeys(5L);
        assertThat(bed.log.producers().producerCount()).isZero();
    }

    /** A log whose truncation fails cannot be used, but the other logs of the data folder can. */
    @Test
    void aFailedTruncationAffectsNoOtherLog() {
        bed.open();
        bed.append("a");
        leaveRoomFor(0);
        refuse((operation, path) -> operation == Operation.CREATE || operation == Operation.TRUNCATE);
        assertThatThrownBy(() -> bed.log.truncateFullyAndStartAt(5, bed.nowMs))
                .isInstanceOfSatisfying(
                        StorageFailure.class,
                        failure -> assertThat(failure.concernsLogDir()).isFalse());
        assertThat(bed.log.hasFailed()).isTrue();
    }

    @Test
    void postponesAFlush() {
        bed.open();
        bed.append("a");
        leaveRoomFor(0);
        FlushTask task = bed.log.flushes().begin(1).orElseThrow();
        task.run();
        bed.log.flushes().complete(task);
        assertThat(task.isPostponed()).isTrue();
        assertThat(bed.log.recoveryPoint()).isZero();
        makeRoom();
        bed.log.flushes().flushAll();
        assertThat(bed.log.recoveryPoint()).isEqualTo(1);
        bed.disk = bed.simulatedDisk().afterPowerLoss();
        bed.open(0, 1, false);
        assertThat(bed.readAll(0)).containsOnlyKeys(0L);
        assertThat(bed.log.epochs().latest()).hasValue(0);
    }

    private CompactionTask beginCompaction() {
        bed.with("cleanup.policy", "compact")
                .with("min.cleanable.dirty.ratio", 0)
                .open();
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2"));
        bed.log.roll(bed.nowMs);
        bed.append(bed.keyed("b", "1"));
        bed.flush();
        bed.log.updateHighWatermark(3);
        return bed.log
                .compactor()
                .begin(bed.log.compactor().due(bed.nowMs).orElseThrow(), bed.tools(1 << 20), bed.nowMs);
    }

    @Test
    void compactsOnceThereIsSpace() {
        CompactionTask task = beginCompaction();
        leaveRoomFor(20);
        bed.run(task);
        assertCompactsLater();
    }

    @ParameterizedTest
    @ValueSource(strings = {".log.cleaned", ".index.cleaned", ".timeindex.cleaned"})
    void compactsLaterIfTheNewSegmentCannotBeRenamed(String refused) {
        CompactionTask task = beginCompaction();
        bed.simulatedDisk()
                .inject((operation, path) ->
                        operation == Operation.RENAME && path.toString().endsWith(refused)
                                ? Optional.of(new DiskFullException(path, null))
                                : Optional.empty());
        bed.run(task);
        bed.simulatedDisk().inject((operation, path) -> Optional.empty());
        assertCompactsLater();
    }

    @ParameterizedTest
    @ValueSource(strings = {".log.swap", ".index.swap", ".timeindex.swap"})
    void aRestartEndsACompactionWhoseLastRenameWasRefused(String refused) {
        CompactionTask task = beginCompaction();
        refuse((operation, path) ->
                operation == Operation.RENAME && path.toString().endsWith(refused));
        assertThatThrownBy(() -> bed.run(task)).isInstanceOf(StorageFailure.class);
        assertThat(bed.log.hasFailed()).isTrue();
        makeRoom();
        restartAfterKill();

        assertThat(bed.describe()).containsExactly("1..1 1:a=2", "2..2 2:b=1");
    }

    private void assertCompactsLater() {
        assertThat(bed.names()).noneMatch(name -> name.endsWith(".cleaned") || name.endsWith(".swap"));
        makeRoom();
        assertThat(bed.compact()).as("compaction pauses first").isFalse();
        bed.nowMs += 60_000;
        assertThat(bed.compact()).isTrue();
        // Each line has the offsets of a batch, and its records as offset:key=value.
        assertThat(bed.describe()).containsExactly("1..1 1:a=2", "2..2 2:b=1");
    }

    /** The disk fills up at random moments. The log must hold exactly the acknowledged records, in order. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void holdsExactlyTheAcknowledgedRecords(long seed) {
        Random random = new Random(seed);
        bed.with("segment.bytes", 700).with("index.interval.bytes", 50).open();
        List<String> taken = new ArrayList<>();
        int refused = 0;
        for (int i = 0; i < 300; i++) {
            if (random.nextInt(4) == 0) {
                leaveRoomFor(random.nextInt(400));
            } else {
                makeRoom();
            }
            List<String> tried = new ArrayList<>();
            try {
                for (int batch = random.nextInt(4); batch >= 0; batch--) {
                    String value = "value " + i + " " + batch;
                    bed.stage(bed.batch(value));
                    tried.add(value);
                }
                bed.log.write();
                taken.addAll(tried);
            } catch (Shortage full) {
                refused++;
                // Before a batch is staged for a new segment, the earlier batches are written. They stay in the log.
                int written = (int) bed.log.logEndOffset() - taken.size();
                taken.addAll(tried.subList(0, written));
            }
            if (random.nextInt(40) == 0) {
                makeRoom();
                restartAfterKill();
            }
        }
        makeRoom();
        assertThat(refused).isPositive();
        assertThat(bed.readAll(0).values()).containsExactlyElementsOf(taken);
        bed.restart();
        assertThat(bed.readAll(0).values()).containsExactlyElementsOf(taken);
    }

    private BatchBuilder numbered(int sequence) {
        return bed.builder("x").producer(7, (short) 0, sequence);
    }

    private void restartAfterKill() {
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 0, false);
    }

    private void leaveRoomFor(long bytes) {
        long used = Long.MAX_VALUE;
        bed.simulatedDisk().limitSpace(used);
        used -= bed.simulatedDisk().space(bed.folder).usableBytes();
        bed.simulatedDisk().limitSpace(used + bytes);
    }

    private void makeRoom() {
        bed.simulatedDisk().heal();
        bed.simulatedDisk().limitSpace(Long.MAX_VALUE);
    }

    private void refuse(BiPredicate<Operation, Path> isRefused) {
        bed.simulatedDisk()
                .inject((operation, path) -> isRefused.test(operation, path)
                        ? Optional.of(new DiskFullException("No space left on device", null))
                        : Optional.empty());
    }
}
