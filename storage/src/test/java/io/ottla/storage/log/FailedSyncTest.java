package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.partition.LogCopy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kernel drops pages that it could not write. They must never count as flushed. */
class FailedSyncTest {
    private static final Path DIR = LogTestBed.LOG_DIR;

    private final LogTestBed bed = LogTestBed.simulated(1).with("flush.messages", 1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartWritesTheUnflushedRecordsAgain(boolean isErrorTaken) {
        bed.open().append("a");
        bed.flush();
        bed.append("b");
        bed.simulatedDisk().writeback().failInBackground(DIR);
        if (isErrorTaken) {
            bed.simulatedDisk().writeback().takeErrors(DIR);
        }
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 1, false).append("c");
        bed.flush();

        assertThat(valuesAfterPowerFailure(bed)).containsExactly("a", "b", "c");
    }

    @Test
    void anOrdinaryRestartNeitherWritesNorForcesRecords() {
        LogTestBed plain = LogTestBed.simulated(1).open();
        plain.append("a");
        plain.disk = plain.simulatedDisk().afterKill();
        plain.simulatedDisk()
                .inject((operation, path) -> Optional.of(new IOException(operation + " " + path))
                        .filter(any -> operation != SimulatedDisk.Operation.READ
                                && path.toString().endsWith(".log")));

        assertThat(plain.open(0, 0, false).readAll(0)).hasSize(1);
    }

    @Test
    void aFileThatThePoolHasClosedIsWrittenAgainForItsFlush() {
        bed.open().append("a");
        bed.flush();
        bed.append("b");
        bed.files.closeAll();
        dropSilently(bed);
        bed.flush();

        assertThat(valuesAfterPowerFailure(bed)).containsExactly("a", "b");
    }

    @Test
    void theJournalLearnsOfAnErrorThatAnotherProgramHasTaken() throws IOException {
        JournalTestBed journaled = new JournalTestBed(1);
        journaled.write("a", "b", "c");
        journaled.logs.files.closeAll();
        dropSilently(journaled.logs);

        assertFailsTheDataFolder(() -> IntStream.range(0, 30).forEach(i -> journaled.write("d")));
        assertThat(journaled.readAfterPowerFailure()).containsAllEntriesOf(journaled.acknowledged);
    }

    @Test
    void anErrorFromBeforeTheKillDoesNotStopTheReplay() throws IOException {
        JournalTestBed journaled = new JournalTestBed(1);
        journaled.write("a", "b", "c");
        journaled.logs.simulatedDisk().writeback().failInBackground(DIR);
        journaled.logs.disk = journaled.logs.simulatedDisk().afterKill();
        journaled.replay();

        assertThat(journaled.readAfterPowerFailure()).isEqualTo(journaled.acknowledged);
    }

    @Test
    void aReplayLearnsOfAnErrorThatAnotherProgramHasTaken() throws IOException {
        JournalTestBed journaled = new JournalTestBed(1);
        journaled.write("a", "b", "c");
        journaled.logs.disk = journaled.logs.simulatedDisk().afterKill();
        journaled.logs.simulatedDisk().inject((operation, path) -> {
            if (operation == SimulatedDisk.Operation.READ && path.endsWith("1")) {
                dropSilently(journaled.logs);
                journaled.logs.simulatedDisk().heal();
            }
            return Optional.empty();
        });
        try (DiskFile second = journaled.logs.disk.open(journaled.folder.files().getLast(), Disk.Mode.WRITE)) {
            second.write(0, ByteBuffer.allocate(1));
        }
        journaled.replay();

        assertThat(journaled.readAfterPowerFailure()).isEqualTo(journaled.acknowledged);
    }

    @ParameterizedTest
    @ValueSource(strings = {"flush", "roll", "cut", "undo"})
    void aFailedFsyncIsNotTakenForAFullDisk(String step) {
        bed.open().append("a");
        bed.flush();
        bed.simulatedDisk().writeback().failSyncs(DIR);
        if (!step.equals("roll")) {
            bed.append("b");
        }

        assertFailsTheDataFolder(() -> {
            switch (step) {
                case "flush" -> bed.flush();
                case "roll" -> bed.log.roll(bed.nowMs);
                case "cut" ->
                    bed.log.cuts().begin(1, CutFile.Reason.DIVERGED, bed.nowMs).run(bed.disk);
                default -> {
                    bed.simulatedDisk().fillUp();
                    bed.append("c");
                }
            }
        });
    }

    @Test
    void aCopyForAnotherDataFolderForcesEachFileBeforeItClosesIt() {
        bed.with("flush.messages", Long.MAX_VALUE).own(bed.recover(0, 0, true), 2);
        LogCopy copy = new LogCopy(bed.log, new LogEnvironment(bed.files, bed.deletions, new Random(1)));
        bed.append("a");
        bed.log.roll(bed.nowMs);
        bed.append("b");
        Path first = bed.folder.resolve("00000000000000000000.log");
        bed.log.roll(bed.nowMs);
        bed.simulatedDisk().writeback().failInBackground(first);
        bed.simulatedDisk().writeback().takeErrors(first);
        copy.flush();

        assertThat(valuesAfterPowerFailure(bed)).containsExactly("a", "b");
    }

    private static void dropSilently(LogTestBed logs) {
        logs.simulatedDisk().writeback().failInBackground(logs.folder);
        logs.simulatedDisk().writeback().takeErrors(logs.folder);
    }

    private static Collection<String> valuesAfterPowerFailure(LogTestBed logs) {
        logs.disk = logs.simulatedDisk().afterPowerLoss();
        return logs.open(0, 0, false).readAll(0).values();
    }

    private static void assertFailsTheDataFolder(Runnable work) {
        assertThatThrownBy(work::run)
                .isInstanceOfSatisfying(
                        StorageFailure.class,
                        failure -> assertThat(failure.concernsLogDir()).isTrue());
    }
}
