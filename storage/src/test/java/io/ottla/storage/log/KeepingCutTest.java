package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.segment.BackgroundWrite;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the truncation that keeps its records. The log has three segments of four records, and an empty one. */
class KeepingCutTest {
    private static final int RECORDS = 12;

    private LogTestBed bed;

    private void fill(LogTestBed empty) {
        bed = empty.open();
        for (int i = 0; i < RECORDS; i++) {
            bed.append("value");
            if (i % 4 == 3) {
                bed.log.roll(bed.nowMs);
            }
        }
        bed.log.updateHighWatermark(9);
        bed.log.flushes().flushAll();
    }

    private void cut(long offset, CutFile.Reason reason) {
        CutTask task = bed.log.cuts().begin(offset, reason, bed.nowMs);
        task.run(bed.disk);
        bed.log.cuts().finish(task, bed.nowMs);
        bed.log.cuts().complete();
    }

    private List<Long> kept() throws IOException {
        List<Long> offsets = new ArrayList<>();
        for (CutFile file : bed.log.cuts().files()) {
            ByteBuffer content =
                    AtomicFile.read(bed.disk, bed.folder.resolve(file.name())).orElseThrow();
            LogTestBed.records(content).forEach(record -> offsets.add(record.offset()));
        }
        return offsets;
    }

    private static List<Long> range(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4, 11})
    void theRemovedRecordsAreKeptAndTheLogGoesOn(int offset) throws IOException {
        fill(LogTestBed.simulated(1));
        cut(offset, CutFile.Reason.DIVERGED);
        assertThat(bed.append("new")).isEqualTo(offset);
        bed.restart();

        assertThat(kept()).containsExactlyInAnyOrderElementsOf(range(offset, RECORDS));
        assertThat(bed.readAll(0)).hasSize(offset + 1).containsEntry((long) offset, "new");
        assertThat(bed.log.cuts().files().stream()
                        .mapToLong(CutFile::committedOffsets)
                        .sum())
                .isEqualTo(Math.max(0, 9 - offset));
    }

    @ParameterizedTest
    @CsvSource({"2, DIVERGED", "4, DIVERGED", "11, DIVERGED", "0, REPAIR"})
    void anAppendBetweenAnyTwoStepsNeverLiesAboveTruncatedRecords(int offset, CutFile.Reason reason)
            throws IOException {
        boolean wasUnderWay = true;
        for (int syncs = 0; wasUnderWay; syncs++) {
            fill(LogTestBed.simulated(syncs));
            bed.log.health().watch(() -> {});
            bed.log.write();
            CutTask task = bed.log.cuts().begin(offset, reason, bed.nowMs);
            task.run(bed.disk);
            bed.log.cuts().finish(task, bed.nowMs);
            for (int i = 0; i < syncs; i++) {
                bed.log.cuts().advance(bed.nowMs).ifPresent(BackgroundWrite::run);
            }
            // This fsync still waits for a thread when the append comes.
            wasUnderWay = bed.log.cuts().advance(bed.nowMs).isPresent();
            assertThat(bed.readAll(0).keySet()).containsExactlyElementsOf(range(0, offset));
            assertThat(bed.log.cuts().isUnderWay()).as("after a read").isEqualTo(wasUnderWay);

            bed.append("new");
            bed.log.flushes().flushAll();
            bed.disk = bed.simulatedDisk().afterPowerLoss();
            bed.open(0, offset, false);

            assertThat(bed.readAll(0)).hasSize(offset + 1).containsEntry((long) offset, "new");
            assertThat(kept()).containsExactlyInAnyOrderElementsOf(range(offset, RECORDS));
        }
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "2, DIVERGED, false",
        "2, DIVERGED, true",
        "4, DIVERGED, false",
        "4, DIVERGED, true",
        "0, REPAIR, false",
        "0, REPAIR, true"
    })
    void aCrashInAnyOperationLosesNoRecord(int offset, CutFile.Reason reason, boolean losesPower) throws IOException {
        boolean hasCrashed = true;
        for (int operation = 1; hasCrashed; operation++) {
            String policy = reason == CutFile.Reason.REPAIR ? "compact" : "delete";
            fill(LogTestBed.simulated(operation).with("cleanup.policy", policy));
            SimulatedDisk disk = bed.simulatedDisk();
            disk.crashIn(disk.operations() + operation);
            hasCrashed = crashes(() -> cut(offset, reason));
            bed.disk = losesPower ? disk.afterPowerLoss() : disk.afterKill();
            bed.open(0, RECORDS, false);

            long end = bed.log.logEndOffset();
            assertThat(bed.readAll(0).keySet()).as("operation %d", operation).containsExactlyElementsOf(range(0, end));
            assertThat(range(end, RECORDS)).as("operation %d", operation).isSubsetOf(kept());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRenameThatAFullDiskRefusesLosesNoRecord(int allowedRenames) throws IOException {
        fill(LogTestBed.simulated(1));
        int[] renames = {0};
        bed.simulatedDisk().inject((operation, path) -> {
            boolean keepsRecords = operation == SimulatedDisk.Operation.RENAME
                    && path.getFileName().toString().matches("0+[48]\\.log|cutting-.*");
            return keepsRecords && renames[0]++ >= allowedRenames
                    ? Optional.of(new DiskFullException(path, null))
                    : Optional.empty();
        });
        assertThatThrownBy(() -> cut(2, CutFile.Reason.REVERSED)).isInstanceOf(StorageFailure.class);
        assertThat(bed.log.hasFailed()).isTrue();
        bed.simulatedDisk().heal();
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, RECORDS, false);
        cut(2, CutFile.Reason.REVERSED);

        assertThat(bed.readAll(0)).containsOnlyKeys(0L, 1L);
        assertThat(kept()).containsExactlyInAnyOrderElementsOf(range(2, RECORDS));
    }

    private static boolean crashes(Runnable work) {
        try {
            work.run();
            return false;
        } catch (SimulatedCrash crash) {
            return true;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact"})
    void aTailWithADamagedHeaderIsCutAtTheLastSoundBatch(String policy) throws IOException {
        fill(LogTestBed.simulated(1).with("cleanup.policy", policy));
        Path segment = bed.folder.resolve("00000000000000000004.log");
        long batchBytes = bed.disk.stat(segment).sizeBytes() / 4;
        bed.simulatedDisk()
                .flipBit(segment, Byte.SIZE * (2 * batchBytes + RecordBatch.LENGTH_PREFIX_SIZE + Integer.BYTES));

        cut(6, CutFile.Reason.REPAIR);

        assertThat(bed.readAll(0).keySet()).containsExactlyElementsOf(range(0, 5));
    }

    @ParameterizedTest
    @CsvSource({"delete, 8, 8", "compact, 9, 9", "compact, 8, 0"})
    void aReversalCopiesACompactedLogWholeIfItLosesCommittedRecords(String policy, long offset, long end) {
        fill(LogTestBed.simulated(1).with("cleanup.policy", policy));
        cut(offset, CutFile.Reason.REVERSED);
        assertThat(bed.log.logEndOffset()).isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource({"delete, 8, false", "compact, 9, false", "compact, 8, true", "compact, 0, false"})
    void aCompactedFollowerThatLosesCommittedRecordsRebuildsTheOthers(String policy, long offset, boolean rebuilds) {
        fill(LogTestBed.simulated(1).with("cleanup.policy", policy));
        cut(offset, CutFile.Reason.DIVERGED);
        assertThat(bed.log.logEndOffset()).isEqualTo(offset);
        assertThat(bed.log.rebuilds().unfitRange())
                .isEqualTo(rebuilds ? Optional.of(new OffsetRange(0, offset)) : Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noCrashLeavesACompactedLogShorterWithoutItsRebuild(boolean losesPower) {
        boolean hasCrashed = true;
        for (int operation = 1; hasCrashed; operation++) {
            fill(LogTestBed.simulated(operation).with("cleanup.policy", "compact"));
            SimulatedDisk disk = bed.simulatedDisk();
            disk.crashIn(disk.operations() + operation);
            hasCrashed = crashes(() -> cut(6, CutFile.Reason.DIVERGED));
            bed.disk = losesPower ? disk.afterPowerLoss() : disk.afterKill();
            bed.open(0, RECORDS, false);

            if (bed.log.logEndOffset() < RECORDS) {
                assertThat(bed.log.rebuilds().unfitRange())
                        .as("operation %d", operation)
                        .hasValue(new OffsetRange(0, 6));
            }
        }
    }

    @Test
    void theEndOfARepairLeavesOtherFiles() throws IOException {
        fill(LogTestBed.simulated(1));
        cut(10, CutFile.Reason.DIVERGED);
        cut(4, CutFile.Reason.REPAIR);
        range(4, 10).forEach(offset -> bed.append("value"));
        assertThat(bed.log.cuts().endRepair(bed.nowMs)).isTrue();
        bed.deleteDue();
        bed.restart();
        assertThat(kept()).containsExactly(10L, 11L);
    }

    /** The last committed record had offset 13 and epoch 7. The copy has offset 12 with epoch 6, and one more batch. */
    @ParameterizedTest
    @CsvSource({"13, 7, true", "13, 6, false", "13, 8, false", "14, 8, true"})
    void aRepairKeepsItsFilesIfOtherRecordsHaveTakenTheirPlace(long offset, int epoch, boolean isComplete) {
        fill(LogTestBed.simulated(1));
        copy(12, 6);
        copy(13, 7);
        bed.log.updateHighWatermark(14);
        cut(12, CutFile.Reason.REPAIR);
        copy(12, 6);
        copy(offset, epoch);

        assertThat(bed.log.cuts().endRepair(bed.nowMs)).isEqualTo(isComplete);
        bed.deleteDue();
        bed.restart();
        assertThat(bed.log.cuts().files())
                .extracting(CutFile::reason)
                .isEqualTo(isComplete ? List.of() : List.of(CutFile.Reason.DIVERGED));
    }

    private void copy(long offset, int epoch) {
        bed.stage(bed.replicated(offset, epoch, "value"), AppendOrigin.REPLICATION);
        bed.log.write();
    }

    @Test
    void aCutLeavesNoGapAtTheEndOfTheLog() {
        fill(LogTestBed.simulated(1));
        bed.append("last with a good offset");
        bed.stage(bed.replicated(77, 0, "value"), AppendOrigin.REPLICATION);
        cut(RECORDS + 2, CutFile.Reason.DIVERGED);
        assertThat(bed.log.logEndOffset()).isEqualTo(RECORDS + 1);
    }

    @Test
    void anAppendOutdatesATask() {
        fill(LogTestBed.simulated(1));
        CutTask task = bed.log.cuts().begin(2, CutFile.Reason.DIVERGED, bed.nowMs);
        bed.append("new");
        assertThat(bed.log.cuts().isCurrent(task)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"retention.ms, -1, 604800000", "retention.ms, 5000, 5000", "cleanup.policy, compact, 86400000"})
    void filesExpire(String key, String value, long keptMs) {
        fill(LogTestBed.simulated(1).with(key, value));
        cut(10, CutFile.Reason.DIVERGED);
        bed.nowMs += keptMs;
        assertThat(hasFilesAfterRetention()).isTrue();
        bed.nowMs++;
        assertThat(hasFilesAfterRetention()).isFalse();
    }

    @Test
    void filesGoWhenTheStartOfTheLogPassesThem() {
        fill(LogTestBed.simulated(1));
        cut(10, CutFile.Reason.DIVERGED);
        bed.append("a", "b");
        bed.log.advanceLogStartOffset(bed.log.updateHighWatermark(RECORDS));
        assertThat(hasFilesAfterRetention()).isFalse();
    }

    private boolean hasFilesAfterRetention() {
        bed.log.retention().apply(bed.nowMs);
        bed.deleteDue();
        return bed.names().stream().anyMatch(name -> name.contains(".cut-"));
    }
}
