package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.flush.FlushTask;
import io.ottla.storage.producer.AppendOrigin;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when a log is flushed, and what is on disk then. */
class FlushTest {
    private final LogTestBed bed = LogTestBed.simulated(1);

    @Test
    void movesTheRecoveryPointWhenTheFlushIsCompleted() {
        bed.open();
        bed.append("a", "b");
        FlushTask task = bed.log.flushes().begin(2).orElseThrow();
        assertThat(task.upToOffset()).isEqualTo(2);
        assertThat(bed.log.recoveryPoint()).isZero();
        bed.append("c");
        task.run();
        assertThat(bed.log.recoveryPoint()).isZero();
        bed.log.flushes().complete(task);
        assertThat(bed.log.recoveryPoint()).isEqualTo(2);
        bed.disk = bed.simulatedDisk().afterPowerLoss();
        bed.open(0, 2, false);
        assertThat(bed.readAll(0)).containsEntry(0L, "a").containsEntry(1L, "b");
    }

    @Test
    void runsOneFlushAtATimeAndOnlyIfNeeded() {
        bed.open();
        assertThat(bed.log.flushes().begin(100)).isEmpty();
        bed.append("a");
        FlushTask task = bed.log.flushes().begin(100).orElseThrow();
        assertThat(task.upToOffset()).isEqualTo(1);
        bed.append("b");
        assertThat(bed.log.flushes().begin(2)).isEmpty();
        task.run();
        bed.log.flushes().complete(task);
        bed.flush();
        assertThat(bed.log.recoveryPoint()).isEqualTo(2);
    }

    @Test
    void isDueAfterTheConfiguredNumberOfRecords() {
        bed.with("flush.messages", 3).open();
        bed.append("a", "b");
        assertThat(bed.log.flushes().due(bed.nowMs)).isEmpty();
        bed.append("c");
        assertThat(bed.log.flushes().due(bed.nowMs)).isPresent();
    }

    @Test
    void isDueAfterTheConfiguredTime() {
        bed.with("flush.ms", 500).open();
        bed.nowMs += 10_000;
        assertThat(bed.log.flushes().due(bed.nowMs)).as("nothing to flush").isEmpty();
        bed.append("a");
        assertThat(bed.log.flushes().due(bed.nowMs + 499)).isEmpty();
        FlushTask task = bed.log.flushes().due(bed.nowMs + 500).orElseThrow();
        task.run();
        bed.log.flushes().complete(task);
        assertThat(bed.log.recoveryPoint()).isEqualTo(1);
        assertThat(bed.log.flushes().due(bed.nowMs + 2000)).isEmpty();
    }

    @Test
    void isDueWhenASegmentWasClosed() {
        bed.open();
        bed.append("a");
        assertThat(bed.log.flushes().due(bed.nowMs)).isEmpty();
        bed.log.roll(bed.nowMs);
        bed.append("b");
        FlushTask task = bed.log.flushes().due(bed.nowMs).orElseThrow();
        task.run();
        bed.log.flushes().complete(task);
        assertThat(bed.log.recoveryPoint()).isEqualTo(1);
        assertThat(bed.log.flushes().due(bed.nowMs)).isEmpty();
    }

    @Test
    void ignoresAFlushThatBeganBeforeATruncation() {
        bed.open();
        bed.append("a");
        bed.append("b");
        FlushTask task = bed.log.flushes().begin(2).orElseThrow();
        bed.log.truncateTo(1, bed.nowMs);
        bed.append("other");
        bed.append("c");
        task.run();
        bed.log.flushes().complete(task);
        assertThat(bed.log.recoveryPoint()).isZero();
        bed.flush();
        assertThat(bed.log.recoveryPoint()).isEqualTo(3);
    }

    @Test
    void ignoresALogThatWasDeletedMeanwhile() throws IOException {
        bed.open();
        bed.append("a");
        FlushTask task = bed.log.flushes().begin(1).orElseThrow();
        bed.log.closing().abandon();
        bed.disk.rename(bed.folder, bed.folder.resolveSibling("t-0.x-delete"));
        task.run();
        assertThat(bed.simulatedDisk().openFiles()).isZero();
    }

    @Test
    void theFailureNamesTheDataFolder() {
        bed.open();
        bed.append("a");
        FlushTask task = bed.log.flushes().begin(1).orElseThrow();
        bed.simulatedDisk()
                .inject((operation, path) -> operation == Operation.FORCE
                        ? Optional.of(new IOException("Input/output error"))
                        : Optional.empty());
        assertThatThrownBy(task::run)
                .isInstanceOfSatisfying(
                        StorageFailure.class,
                        failure -> assertThat(failure.logDir()).isEqualTo(LogTestBed.LOG_DIR))
                .hasMessageContaining("t-0")
                .hasMessageContaining("Input/output error");
        bed.log.closing().abandon();
        assertThat(bed.simulatedDisk().openFiles()).isZero();
    }

    @Test
    void needsOneOperationToFlushTheActiveSegment() {
        bed.open();
        bed.append("a");
        bed.flush();
        bed.append("b");
        long before = bed.simulatedDisk().operations();
        bed.flush();
        assertThat(bed.simulatedDisk().operations() - before).isEqualTo(1);
    }

    @Test
    void everythingIsOnDiskAfterAClose() {
        for (long seed = 0; seed < 30; seed++) {
            LogTestBed other =
                    LogTestBed.simulated(seed).with("segment.bytes", 300).with("index.interval.bytes", 50);
            other.open();
            for (int i = 0; i < 20; i++) {
                other.stage(
                        other.builder("value " + i).producer(3, (short) 0, i).build());
                other.log.write();
            }
            long end = other.log.logEndOffset();
            other.log.closing().close();
            other.disk = other.simulatedDisk().afterPowerLoss();
            other.open(0, end, true);
            assertThat(other.log.logEndOffset()).isEqualTo(end);
            assertThat(other.readAll(0)).hasSize(20);
            assertThat(other.log.epochs().latest()).hasValue(0);
            assertThat(other.log.producers().producerCount()).isEqualTo(1);
        }
    }

    @Test
    void closingAnUnchangedLogWritesNothing() {
        bed.open();
        bed.append("a");
        bed.restart();
        long before = bed.simulatedDisk().operations();
        bed.log.closing().close();
        assertThat(bed.simulatedDisk().operations()).isEqualTo(before);
    }

    @Test
    void aFlushStopsAtTheLogsEndWhileABatchAfterAGapIsUnwritten() {
        LogTestBed gapped = LogTestBed.simulated(1).open();
        gapped.append("a");
        // The segment's index cannot hold this offset, so the log rolls.
        gapped.stage(gapped.replicated(1L << 40, 0, "b"), AppendOrigin.REPLICATION);

        FlushTask task = gapped.log.flushes().due(gapped.nowMs).orElseThrow();
        task.run();
        gapped.log.flushes().complete(task);

        assertThat(gapped.log.recoveryPoint()).isEqualTo(1);
    }
}
