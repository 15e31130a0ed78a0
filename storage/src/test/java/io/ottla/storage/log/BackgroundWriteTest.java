package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.compaction.DirtyRange;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.BackgroundWrite;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a log whose batches, index entries and rolls are written by another thread. */
class BackgroundWriteTest {
    /** Appends transactions of one record each, and aborts every third. */
    private static final class Writer {
        final LogTestBed bed = LogTestBed.simulated(1).with("index.interval.bytes", 0);
        final List<Long> abortMarkers = new ArrayList<>();
        final Random turns = new Random(1);
        boolean isOtherThread;
        int transactions;

        Writer(int segmentBytes) {
            bed.with("segment.bytes", segmentBytes).open();
            bed.log.producers().configure(new ProducerSettings(86_400_000, false));
            bed.log.health().watch(() -> {});
            bed.stage(bed.batch("first"));
            begin();
        }

        void stageTransaction() {
            int number = transactions++;
            bed.nowMs++;
            bed.stage(bed.builder("v" + number)
                    .producer(7, (short) 0, number)
                    .transactional()
                    .build());
            boolean commits = number % 3 != 0;
            if (!commits) {
                abortMarkers.add(2L * number + 2);
            }
            bed.stage(LogTestBed.marker(7, (short) 0, commits, bed.nowMs), AppendOrigin.COORDINATOR);
        }

        void begin() {
            bed.log.writes().copyBorrowed();
            assertThat(bed.log.writes().begin()).isPresent();
        }

        void runOtherThread() {
            isOtherThread = true;
            bed.log.writes().underWay().ifPresent(BackgroundWrite::run);
            isOtherThread = false;
        }

        void endWrite() {
            runOtherThread();
            if (!bed.log.writes().advance()) {
                bed.log.write();
            }
            if (bed.log.hasStaged()) {
                begin();
            }
        }

        void appendInBackground(int count) {
            for (int i = 0; i < count; i++) {
                stageTransaction();
                if (i == count - 1 || (i > 0 && turns.nextInt(4) == 0)) {
                    endWrite();
                }
                if (bed.log.hasStaged() && !bed.log.writes().isUnderWay()) {
                    begin();
                }
            }
        }

        void drain() {
            while (bed.log.hasStaged()) {
                endWrite();
            }
        }

        Map<String, ByteBuffer> files() throws IOException {
            bed.log.closing().close();
            Map<String, ByteBuffer> files = new TreeMap<>();
            for (String name : bed.names()) {
                files.put(name, bed.simulatedDisk().content(bed.folder.resolve(name)));
            }
            return files;
        }

        void assertSound(long endOffset) {
            long end = bed.log.logEndOffset();
            assertThat(end).isGreaterThanOrEqualTo(endOffset);
            assertThat(bed.readAll(0)).hasSize((int) end);
            assertThat(bed.log.abortedTransactions(0, Long.MAX_VALUE))
                    .map(AbortedTransaction::lastOffset)
                    .isEqualTo(
                            abortMarkers.stream().filter(offset -> offset < end).toList());
        }
    }

    private static Map<String, ByteBuffer> filesOfOwnWrites(int segmentBytes, int transactions) throws IOException {
        Writer own = new Writer(segmentBytes);
        for (int i = 0; i < transactions; i++) {
            own.stageTransaction();
            own.bed.log.write();
        }
        return own.files();
    }

    @Test
    void theOwnerChangesNoFileAndTheResultIsTheSame() throws IOException {
        for (int segmentBytes : new int[] {300, 1_000, 200_000}) {
            int transactions = Math.max(60, segmentBytes / 100);
            Writer writer = new Writer(segmentBytes);
            writer.bed.simulatedDisk().inject((operation, path) -> {
                assertThat(writer.isOtherThread || operation == Operation.READ)
                        .as("%s of %s is left to the other thread", operation, path)
                        .isTrue();
                return Optional.empty();
            });

            writer.appendInBackground(transactions);
            writer.drain();

            writer.bed.simulatedDisk().heal();
            assertThat(writer.bed.log.segmentCount()).isGreaterThan(1);
            assertThat(writer.files()).isEqualTo(filesOfOwnWrites(segmentBytes, transactions));
        }
    }

    /** A roll forces index files, which takes for ever if fsync hangs. */
    @ParameterizedTest
    @CsvSource({"delete, false", "delete, true", "compact, false", "compact, true"})
    void retentionAndCompactionLeaveARollToTheOtherThread(String policy, boolean hasRun) throws IOException {
        LogTestBed bed = LogTestBed.simulated(1)
                .with("cleanup.policy", policy)
                .with("segment.bytes", 100)
                .open();
        bed.log.health().watch(() -> {});
        for (int i = 0; i < 3; i++) {
            bed.append(bed.keyed("key", "value"));
        }
        bed.flush();
        bed.log.updateHighWatermark(3);
        bed.log.writes().expect();
        bed.stage(bed.keyed("key", "value").build());
        bed.log.writes().copyBorrowed();
        BackgroundWrite roll = bed.log.writes().begin().orElseThrow();
        assertThat(bed.log.writes().isRolling()).isTrue();
        if (hasRun) {
            roll.run();
        }

        if (policy.equals("compact")) {
            DirtyRange dirty = bed.log.compactor().due(bed.nowMs).orElseThrow();
            bed.run(bed.log.compactor().begin(dirty, bed.tools(1 << 20), bed.nowMs));
        } else {
            bed.log.advanceLogStartOffset(1);
            bed.log.retention().apply(bed.nowMs);
        }

        assertThat(bed.readAll(bed.log.logStartOffset())).doesNotContainKey(0L);
        assertThat(roll.run()).as("the roll was still to run").isNotEqualTo(hasRun);
        assertThat(bed.log.writes().advance()).isTrue();
        bed.disk = bed.simulatedDisk().afterKill();
        bed.disk.delete(bed.folder.resolve(SegmentFileName.of(3, SegmentFileName.Kind.LOG)));
        assertThat(bed.recoverReplica(3, false).health().condition())
                .as("the list has the roll and the removal")
                .isEqualTo(new LogCondition(LogTrust.SHORT, List.of()));
    }

    /** Java locks a file during a gathering write, and an I/O loop that sends from this file would wait for the disk. */
    @Test
    void severalBatchesNeedNoGatheringWrite() {
        Writer writer = new Writer(200_000);

        writer.appendInBackground(20);
        writer.drain();

        writer.assertSound(41);
        assertThat(writer.bed.simulatedDisk().gatheringWrites()).isZero();
    }

    @Test
    void theOwnerCanTakeOverAtAnyTime() throws IOException {
        for (int transactions = 1; transactions < 20; transactions++) {
            Writer writer = new Writer(400);
            writer.appendInBackground(transactions);

            assertThat(writer.files()).isEqualTo(filesOfOwnWrites(400, transactions));
        }
    }

    @Test
    void aFullDiskLeavesNoTraceOfTheRefusedBatches() {
        for (int refused = 1; refused < 40; refused++) {
            Writer writer = new Writer(400);
            AtomicInteger left = new AtomicInteger(refused);
            writer.bed
                    .simulatedDisk()
                    .inject((operation, path) -> (operation == Operation.WRITE || operation == Operation.CREATE)
                                    && !path.getFileName().toString().startsWith(SegmentFileName.LIST)
                                    && left.decrementAndGet() == 0
                            ? Optional.of(new DiskFullException(path, null))
                            : Optional.empty());

            assertThatThrownBy(() -> {
                        writer.appendInBackground(30);
                        writer.drain();
                    })
                    .isInstanceOf(Shortage.class);

            long end = writer.bed.log.logEndOffset();
            writer.bed.restart();
            assertThat(writer.bed.log.logEndOffset()).isEqualTo(end);
            writer.assertSound(end);
        }
    }

    @Test
    void aKillInAnyStepKeepsTheWrittenBatches() {
        for (int operation = 1; operation < 80; operation++) {
            Writer writer = new Writer(400);
            LogTestBed bed = writer.bed;
            bed.simulatedDisk().crashIn(bed.simulatedDisk().operations() + operation);

            assertThatThrownBy(() -> {
                        writer.appendInBackground(30);
                        writer.drain();
                    })
                    .isInstanceOf(SimulatedCrash.class);

            long end = bed.log.logEndOffset();
            bed.disk = bed.simulatedDisk().afterKill();
            bed.open(0, 0, false);
            writer.assertSound(end);
        }
    }

    @Test
    void retentionGoesOnBesideAWrite() {
        Writer writer = new Writer(400);
        PartitionLog log = writer.bed.log;
        writer.appendInBackground(10);
        writer.drain();
        long end = log.updateHighWatermark(log.logEndOffset());
        writer.stageTransaction();
        writer.begin();

        assertThat(log.retention().apply(writer.bed.nowMs + 30 * 86_400_000L)).isPositive();

        assertThat(log.logEndOffset()).isEqualTo(end);
        writer.drain();
        assertThat(writer.bed.readAll(end)).containsEntry(end, "v10");
    }

    @Test
    void aSegmentThatTheOtherThreadHasJustCreatedGoesWithTheLog() {
        Writer writer = new Writer(400);
        for (int i = 0; i < 5; i++) {
            writer.stageTransaction();
        }
        while (!writer.bed.log.writes().isRolling()) {
            writer.endWrite();
        }
        writer.runOtherThread();

        writer.bed.log.truncateFullyAndStartAt(100, writer.bed.nowMs);

        assertThat(writer.bed.names()).filteredOn(name -> name.endsWith(".log")).hasSize(1);
    }
}
