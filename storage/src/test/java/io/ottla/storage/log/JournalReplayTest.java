package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.dirs.StoppedFolder;
import io.ottla.storage.dirs.StrayLog;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.journal.JournalFolder;
import io.ottla.storage.journal.JournalMark;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A start finds a journal in a folder that an operator, another broker or a fault has changed since the crash. */
class JournalReplayTest {
    private static final Path BARRIER = LogTestBed.LOG_DIR.resolve(JournalFolder.BARRIER);
    private static final int PAGE_BYTES = 4096;

    private final JournalTestBed bed = new JournalTestBed(1);
    private final LogTestBed logs = bed.logs;
    private final Path segment = logs.folder.resolve("00000000000000000000.log");
    private long forcedBytes;

    @BeforeEach
    void writeAndKill() throws IOException {
        bed.write("a");
        forcedBytes = logs.disk.stat(segment).sizeBytes();
        bed.write("b", "c", "d");
        logs.disk = logs.simulatedDisk().afterKill();
    }

    @Test
    void recordsOfABrokerThatGotPastTheBarrierAreNotOverwritten() throws IOException {
        deleteFolder(BARRIER);
        loseUnforcedBytes();
        try (DiskFile file = logs.disk.open(segment, Disk.Mode.WRITE)) {
            file.write(forcedBytes, logs.replicated(1, 0, "newer"));
        }

        assertThatThrownBy(bed::replay).hasMessageContaining(JournalFolder.BARRIER);
        deleteFolder(LogTestBed.LOG_DIR.resolve(JournalFolder.NAME));
        bed.replay();
        assertThat(logs.open(0, 0, false).readAll(0).values()).containsExactly("a", "newer");
    }

    @Test
    void aCopyWithoutHiddenFilesGetsItsRecordsOnceTheBarrierIsBack() throws IOException {
        deleteFolder(BARRIER);
        loseUnforcedBytes();

        assertThatThrownBy(bed::replay).hasMessageContaining(JournalFolder.BARRIER);
        logs.disk.createFolders(BARRIER);
        bed.replay();
        assertThat(bed.readAfterPowerFailure()).isEqualTo(bed.acknowledged);
    }

    @Test
    void segmentsThatHaveAllEntriesNeedNoBarrier() throws IOException {
        deleteFolder(BARRIER);
        bed.replay();

        assertThat(bed.readAfterPowerFailure()).isEqualTo(bed.acknowledged);
    }

    /** The first pass of a copy has taken the journal and the mark, and the second has deleted nothing. */
    @Test
    void anOldJournalLeavesACompactedSegmentAlone() throws IOException {
        JournalTestBed copied = new JournalTestBed(1);
        copied.write("a");
        copied.write("b", "a", "c", "b");
        LogTestBed log = copied.logs;
        List<JournalMark> marks = JournalMark.in(log.folder, log.names());
        assertThat(marks).hasSize(1);
        log.log.roll(log.nowMs);
        assertThat(log.compact()).isTrue();
        Map<Long, String> compacted = log.readAll(0);
        log.disk = log.simulatedDisk().afterKill();
        AtomicFile.replace(
                log.disk,
                LogTestBed.LOG_DIR.resolve(OffsetCheckpoint.CLEANER.fileName()),
                StandardCharsets.UTF_8.encode("0\n1\nt 0 5\n"));
        marks.getFirst().create(log.disk);

        copied.replay();

        assertThat(log.open(0, 5, false).readAll(0)).isEqualTo(compacted);
    }

    @Test
    void aFullDiskKeepsTheJournalForTheNextStart() throws IOException {
        loseUnforcedBytes();
        logs.simulatedDisk().leaveRoomFor(10);

        assertThatThrownBy(bed::replay).isInstanceOf(DiskFullException.class);
        assertThat(bed.readAfterPowerFailure()).isEqualTo(bed.acknowledged);
    }

    @Test
    void theJournalStaysUntilALogThatWasSetAsideTakesItsEntries() throws IOException {
        long sizeBytes = logs.disk.stat(segment).sizeBytes();
        loseUnforcedBytes();
        Path aside = setAside().resolve(segment.getFileName());
        logs.simulatedDisk().protect(aside, true);
        assertThatThrownBy(bed::replay).isInstanceOf(NoPermissionException.class);

        logs.simulatedDisk().protect(aside, false);
        bed.replay();
        assertThat(logs.disk.stat(aside).sizeBytes()).isEqualTo(sizeBytes);
    }

    @Test
    void aLogThatRefusesItsEntriesCanBeMovedOut() throws IOException {
        logs.simulatedDisk().protect(segment, true);
        assertThatThrownBy(bed::replay).isInstanceOf(NoPermissionException.class);

        // The simulated disk renames only within a folder.
        logs.disk.rename(segment.getParent(), LogTestBed.LOG_DIR.resolve("outside"));
        bed.replay();
        assertThat(logs.disk.exists(BARRIER)).isFalse();
    }

    @Test
    void aLogThatWasSetAsideGetsItsEntriesBeforeAnAdoptionChangesIt() throws IOException {
        long sizeBytes = logs.disk.stat(segment).sizeBytes();
        loseUnforcedBytes();
        Path stray = setAside();
        try (StoppedFolder stopped =
                StoppedFolder.lock(logs.disk, LogTestBed.LOG_DIR).orElseThrow()) {
            stopped.limitEpochs(new StrayLog(logs.disk, stray), 0);
        }

        assertThat(logs.disk.stat(stray.resolve(segment.getFileName())).sizeBytes())
                .isEqualTo(sizeBytes);
    }

    @Test
    void anUnreadableFolderOfAnotherProgramIsLeftOut() throws IOException {
        Path foreign = LogTestBed.LOG_DIR.resolve("old-backup");
        logs.disk.createFolders(foreign);
        loseUnforcedBytes();
        Disk disk = logs.disk;
        logs.disk = JournalTestBed.refusing(disk, "list", foreign);
        bed.replay();
        logs.disk = disk;

        assertThat(bed.readAfterPowerFailure()).isEqualTo(bed.acknowledged);
    }

    @Test
    void noMarkReturnsToWarnOfAJournalThatWasApplied() throws IOException {
        bed.replay();
        for (int i = 0; i < 20; i++) {
            Disk left = logs.simulatedDisk().afterPowerLoss();
            assertThat(JournalMark.in(logs.folder, left.list(logs.folder))).isEmpty();
        }
    }

    @Test
    void adjacentEntriesShareOneWrite() throws IOException {
        List<Path> written = new ArrayList<>();
        logs.simulatedDisk().inject((operation, path) -> {
            if (operation == SimulatedDisk.Operation.WRITE) {
                written.add(path);
            }
            return Optional.empty();
        });
        bed.replay();

        assertThat(written).containsExactly(segment);
    }

    @Test
    void theJournalStaysWhileTheDiskRefusesAllReads() throws IOException {
        loseUnforcedBytes();
        logs.simulatedDisk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.READ
                        ? Optional.of(new IOException("Input/output error"))
                        : Optional.empty());

        assertThatThrownBy(bed::replay).hasMessageContaining("cannot read");
        logs.simulatedDisk().heal();

        assertThat(bed.readAfterPowerFailure()).isEqualTo(bed.acknowledged);
    }

    /** A damaged last block would pass for a torn write. */
    @Test
    void aFileWithABadSectorInItsLastBlockIsKeptAndSoAreTheMarks() throws IOException {
        Path file = bed.folder.files().getFirst();
        ByteBuffer written = logs.simulatedDisk().content(file);
        logs.simulatedDisk().breakSector(file, 2 * PAGE_BYTES);

        bed.replay();

        Path kept = LogTestBed.LOG_DIR.resolve("ottla-journal.unreadable.1").resolve(file.getFileName());
        logs.simulatedDisk().healSectors(kept);
        assertThat(logs.simulatedDisk().content(kept)).isEqualTo(written);
        assertThat(JournalMark.in(logs.folder, logs.names())).isNotEmpty();
    }

    private Path setAside() throws IOException {
        try (StoppedFolder stopped =
                StoppedFolder.lock(logs.disk, LogTestBed.LOG_DIR).orElseThrow()) {
            return stopped.setAside(LogTestBed.PARTITION, new Uuid(1, 2));
        }
    }

    private void loseUnforcedBytes() throws IOException {
        try (DiskFile file = logs.disk.open(segment, Disk.Mode.WRITE)) {
            file.truncate(forcedBytes);
            file.force();
        }
    }

    private void deleteFolder(Path folder) throws IOException {
        for (String name : logs.disk.list(folder)) {
            logs.disk.delete(folder.resolve(name));
        }
        logs.disk.delete(folder);
    }
}
