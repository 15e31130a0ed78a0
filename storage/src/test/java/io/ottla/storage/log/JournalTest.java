package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.ottla.storage.dirs.ReplicaSwap;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.journal.JournalEntry;
import io.ottla.storage.journal.JournalMark;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.storage.log.flush.FlushTask;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Guarantee("durability")
class JournalTest {
    private static final String[] MANY =
            IntStream.range(0, 15).mapToObj(i -> "value " + i).toArray(String[]::new);

    enum Rewrite {
        TRUNCATION,
        CUT,
        RESTART,
        COMPACTION
    }

    @Test
    void aPowerFailureAtAnyStepLosesNoAcknowledgedRecord() throws IOException {
        boolean hasCrashed = true;
        for (int step = 0; hasCrashed; step++) {
            JournalTestBed bed = new JournalTestBed(step);
            SimulatedDisk disk = bed.logs.simulatedDisk();
            disk.crashIn(disk.operations() + 1 + step / 3);
            hasCrashed = null
                    != catchThrowableOfType(SimulatedCrash.class, () -> {
                        bed.write(MANY);
                        bed.logs.log.roll(bed.logs.nowMs);
                        bed.write("a", "b", "c");
                        bed.logs.log.closing().close();
                        bed.journal.delete();
                    });

            assertThat(bed.readAfterPowerFailure()).as("step %d", step).containsAllEntriesOf(bed.acknowledged);
        }
    }

    @Test
    void anInterruptedReplayCanBeRepeated() throws IOException {
        boolean hasCrashed = true;
        for (int step = 0; hasCrashed; step++) {
            JournalTestBed bed = new JournalTestBed(step);
            bed.write(MANY);
            bed.losePower();
            bed.logs.simulatedDisk().crashIn(1 + step / 3);
            hasCrashed = catchThrowableOfType(SimulatedCrash.class, bed::replay) != null;

            assertThat(bed.readAfterPowerFailure()).as("step %d", step).isEqualTo(bed.acknowledged);
        }
    }

    @ParameterizedTest
    @EnumSource
    void oldEntriesDoNotOverwriteARewrittenSegment(Rewrite rewrite) throws IOException {
        JournalTestBed bed = new JournalTestBed(1);
        LogTestBed logs = bed.logs;
        bed.write("a", "a", "a", "b");
        switch (rewrite) {
            case TRUNCATION -> logs.log.truncateTo(1, logs.nowMs);
            case RESTART -> logs.log.truncateFullyAndStartAt(0, logs.nowMs);
            case CUT -> {
                CutTask task = logs.log.cuts().begin(1, CutFile.Reason.DIVERGED, logs.nowMs);
                task.run(logs.disk);
                logs.log.cuts().finish(task, logs.nowMs);
                logs.log.cuts().complete();
            }
            case COMPACTION -> {
                logs.log.roll(logs.nowMs);
                assertThat(logs.compact()).isTrue();
                logs.disk.forceDirectory(logs.folder);
            }
        }
        Map<Long, String> left = logs.readAll(0);

        assertThat(bed.readAfterPowerFailure()).isEqualTo(left);
        assertThat(logs.names()).noneMatch(name -> rewrite != Rewrite.CUT && name.contains(CutRecords.MARK));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aFlushThatOutlastsATruncationHarmsNoLaterRecord(int before) throws IOException {
        for (int seed = 0; seed < 10; seed++) {
            JournalTestBed bed = new JournalTestBed(seed);
            bed.write(Arrays.copyOf(MANY, before));
            bed.logs.append(bed.logs.keyed("cut", "off, and longer than the later ones"));
            FlushTask late = bed.logs.log.flushes().due(bed.logs.nowMs).orElseThrow();
            bed.logs.log.truncateTo(before, bed.logs.nowMs);
            bed.flush(late);
            bed.write("x", "y", "z");

            assertThat(bed.readAfterPowerFailure()).isEqualTo(bed.acknowledged);
        }
    }

    @Test
    void aLogWhoseMoveIsUndoneNeedsNoEarlierEntry() {
        for (int seed = 0; seed < 5; seed++) {
            JournalTestBed bed = new JournalTestBed(seed);
            bed.write("a", "b", "c");
            Path log = bed.logs.folder;
            var swap = new ReplicaSwap(
                    log, log.resolveSibling("old"), log.resolveSibling("missing"), log.resolveSibling("new"));
            assertThatThrownBy(() -> swap.run(bed.logs.disk)).isInstanceOf(StorageFailure.class);
            bed.losePower();

            assertThat(bed.logs.open(0, 0, false).readAll(0)).isEqualTo(bed.acknowledged);
        }
    }

    @Test
    void entriesThatWaitTogetherShareOneFsync() {
        JournalTestBed bed = new JournalTestBed(1);
        bed.write("a");
        bed.logs.append(bed.logs.keyed("b", "b"));
        JournalEntry entry =
                bed.logs.log.flushes().due(bed.logs.nowMs).orElseThrow().entry();
        List<Path> forced = new ArrayList<>();
        bed.logs.simulatedDisk().inject((operation, path) -> {
            if (operation == SimulatedDisk.Operation.FORCE) {
                forced.add(path);
            }
            return Optional.empty();
        });
        List<Optional<Throwable>> outcomes = new ArrayList<>();
        IntStream.range(0, 100).forEach(i -> bed.journal.submit(List.of(entry), outcomes::add));
        bed.threads.remove().run();

        assertThat(outcomes).hasSize(100).allMatch(Optional::isEmpty);
        assertThat(forced).containsExactly(bed.folder.files().getFirst());
    }

    @Test
    void theJournalIsBoundedAndGoneAfterACleanStop() throws IOException {
        JournalTestBed bed = new JournalTestBed(1);
        bed.write(MANY);
        for (Path file : bed.folder.files()) {
            assertThat(bed.logs.disk.stat(file).sizeBytes()).isEqualTo(JournalTestBed.JOURNAL_BYTES / 2);
        }
        bed.logs.log.closing().close();

        assertThat(bed.journal.delete()).isTrue();
        assertThat(bed.logs.disk.list(LogTestBed.LOG_DIR)).containsExactly("t-0");
        assertThat(bed.logs.names()).noneMatch(name -> name.startsWith(JournalMark.PREFIX));
    }

    @Test
    void withoutRoomForTheJournalTheSegmentsAreForced() throws IOException {
        for (int seed = 0; seed < 5; seed++) {
            JournalTestBed bed = new JournalTestBed(seed);
            bed.logs.simulatedDisk().leaveRoomFor(3_000);
            bed.write(MANY);

            assertThat(bed.readAfterPowerFailure()).isEqualTo(bed.acknowledged);
        }
    }

    @Test
    void theJournalStaysAfterAFailedFsyncOfASegment() throws IOException {
        JournalTestBed bed = new JournalTestBed(1);
        bed.write("a");
        bed.logs
                .simulatedDisk()
                .inject((operation, path) ->
                        operation == SimulatedDisk.Operation.FORCE && path.startsWith(bed.logs.folder)
                                ? Optional.of(new DiskFullException(path, null))
                                : Optional.empty());

        assertThatThrownBy(() -> bed.write(MANY))
                .isInstanceOfSatisfying(
                        StorageFailure.class,
                        failure -> assertThat(failure.concernsLogDir()).isTrue());
        bed.logs.simulatedDisk().heal();
        assertThat(bed.journal.delete()).isFalse();
        assertThat(bed.readAfterPowerFailure()).containsAllEntriesOf(bed.acknowledged);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "2, false"})
    void theMarksStayIfABlockBeforeTheLastIsDamaged(int block, boolean stay) throws IOException {
        JournalTestBed bed = new JournalTestBed(1);
        bed.write("a", "b", "c", "d");
        bed.losePower();
        bed.logs.simulatedDisk().flipBit(bed.folder.files().getFirst(), Byte.SIZE * (block * 4096L + 50));
        bed.replay();

        assertThat(JournalMark.in(bed.logs.folder, bed.logs.names())).hasSize(stay ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 15})
    void theSegmentsAreForcedOnceTheJournalWasRemoved(int laterWrites) throws IOException {
        for (int seed = 0; seed < 5; seed++) {
            JournalTestBed bed = new JournalTestBed(seed);
            bed.write("a", "b");
            for (Path file : bed.folder.files()) {
                bed.logs.disk.delete(file);
            }
            bed.logs.disk.forceDirectory(bed.folder.files().getFirst().getParent());

            bed.write(Arrays.copyOf(MANY, laterWrites));

            assertThat(bed.readAfterPowerFailure()).isEqualTo(bed.acknowledged);
        }
    }
}
