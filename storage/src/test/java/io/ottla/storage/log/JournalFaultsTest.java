package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.journal.Journal;
import io.ottla.storage.journal.JournalEntry;
import io.ottla.storage.journal.JournalFolder;
import io.ottla.storage.journal.JournalMark;
import io.ottla.storage.log.compact.CompactionTask;
import io.ottla.storage.log.flush.FlushTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running log that relies on the journal meets failures, shortages and late flushes. */
class JournalFaultsTest {
    private final JournalTestBed bed = new JournalTestBed(1);
    private final LogTestBed logs = bed.logs;

    /** A move to another data folder replaces a partition's log, and does not wait for its flush. */
    @Test
    void theFlushOfAReplacedLogDoesNotEndThatOfItsSuccessor() {
        JournalTestBed before = new JournalTestBed(2);
        before.logs.append("a");
        FlushTask late = before.logs.log.flushes().due(logs.nowMs).orElseThrow();
        late.run();
        logs.append("a");
        FlushTask marking = appendAndBeginFlush();

        logs.log.flushes().complete(late);
        logs.append("c");

        assertThat(logs.log.flushes().due(logs.nowMs)).isEmpty();
        bed.flush(marking);
        assertThat(logs.log.recoveryPoint()).isEqualTo(2);
    }

    @Test
    void aStopKeepsTheMarksAfterAFailedFsyncInTheBackground() throws IOException {
        while (bed.threads.isEmpty()) {
            bed.write("a");
        }
        refuse(".log", Operation.FORCE);
        bed.threads.remove().run();
        logs.simulatedDisk().heal();

        assertFailsTheDataFolder(logs.log.closing()::close);
        assertThat(marks()).hasSize(1);
        assertThat(bed.readAfterPowerFailure()).isEqualTo(bed.acknowledged);
    }

    @Test
    void aFailedFsyncOfTheLogItselfKeepsTheJournal() {
        bed.write("a", "b");
        FlushTask task = appendAndBeginFlush();
        refuse(".log", Operation.FORCE);

        assertFailsTheDataFolder(task::run);
        logs.simulatedDisk().heal();
        assertThat(bed.journal.delete()).isFalse();
    }

    @Test
    void aFailedFsyncAfterARefusedAppendKeepsTheJournal() {
        bed.write("a", "b");
        refuse(".log", Operation.WRITE, Operation.FORCE);

        assertFailsTheDataFolder(() -> logs.append("c"));
        logs.simulatedDisk().heal();
        assertThat(bed.journal.delete()).isFalse();
    }

    /** On ext4, bytes that are written into the pages of a failed writeback later read as zeros. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplayEvictsThePagesOfItsSegmentsOnlyAfterAFailedFsync(boolean hasSyncFailed) throws IOException {
        bed.write("a", "b");
        Path segment = logs.log.activeFile().path();
        if (hasSyncFailed) {
            FailedSyncMark.set(logs.disk, LogTestBed.LOG_DIR);
        }
        logs.disk = logs.simulatedDisk().afterKill();

        bed.replay();

        assertThat(logs.simulatedDisk().pages().evictions()).isEqualTo(hasSyncFailed ? List.of(segment) : List.of());
    }

    @Test
    void postponedFlushesShareOneMark() throws IOException {
        refuse(".tmp", Operation.WRITE);
        Set<JournalMark> seen = new HashSet<>();
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> bed.write("a")).isInstanceOf(Shortage.class);
            seen.addAll(marks());
        }
        logs.simulatedDisk().heal();
        bed.write("b", "c");

        assertThat(seen).hasSize(1);
        assertThat(bed.readAfterPowerFailure()).containsAllEntriesOf(bed.acknowledged);
    }

    @Test
    void aCompactionWithoutFreeFilesLeavesTheLogUsable() {
        bed.write("a", "a", "b");
        logs.log.roll(logs.nowMs);
        logs.log.updateHighWatermark(3);
        var compactor = logs.log.compactor();
        CompactionTask task = compactor.begin(compactor.due(logs.nowMs).orElseThrow(), logs.tools(1 << 20), logs.nowMs);
        CompactionTask.Step swap = task.next();
        logs.simulatedDisk().limitOpenFiles(0);
        compactor.take(task, swap, logs.nowMs);
        logs.simulatedDisk().limitOpenFiles(Integer.MAX_VALUE);
        logs.run(task);
        // Each shortage pauses the compaction.
        logs.nowMs += 30_000;

        assertThat(logs.compact()).isTrue();
        assertThat(logs.readAll(0).values()).containsExactly("a", "b");
    }

    @Test
    void aVolumeOfUnknownSizeTakesEntries() {
        bed.write("a");
        JournalEntry entry = appendAndBeginFlush().entry();
        var folder =
                new JournalFolder(JournalTestBed.refusing(logs.disk, "space", LogTestBed.LOG_DIR), LogTestBed.LOG_DIR);
        List<Optional<Throwable>> outcomes = new ArrayList<>();
        new Journal(folder, JournalTestBed.JOURNAL_BYTES, SpaceReserve.DEFAULT, Runnable::run)
                .submit(List.of(entry), outcomes::add);

        assertThat(outcomes).isEqualTo(List.of(Optional.empty()));
    }

    private FlushTask appendAndBeginFlush() {
        logs.append("next");
        return logs.log.flushes().due(logs.nowMs).orElseThrow();
    }

    private List<JournalMark> marks() {
        return JournalMark.in(logs.folder, logs.names());
    }

    private void refuse(String suffix, Operation... refused) {
        logs.simulatedDisk()
                .inject((operation, path) ->
                        List.of(refused).contains(operation) && path.toString().endsWith(suffix)
                                ? Optional.of(new DiskFullException(path, null))
                                : Optional.empty());
    }

    private static void assertFailsTheDataFolder(Runnable work) {
        assertThatThrownBy(work::run)
                .isInstanceOfSatisfying(
                        StorageFailure.class,
                        failure -> assertThat(failure.concernsLogDir()).isTrue());
    }
}
