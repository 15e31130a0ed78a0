package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.recovery.DroppedPages;
import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.StoredMarks;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A compacted log with ten records is opened after a run of this release, or of a broker that keeps no marks. */
class MarkRecoveryTest {
    private final LogTestBed bed =
            LogTestBed.simulated(1).with("cleanup.policy", "compact").open();

    @ParameterizedTest
    @CsvSource(textBlock = """
            # marks kept, stored mark, checkpoint, removed, cleaned
            true,  0,  , 0,  20
            true,  3, 8, 3,  20
            true,  0, 8, 8,  20
            false, 3, 8, 10, 0
            false, 12, 8, 12, 0
            false, 0,  , 10, 0
            """)
    void onlyKeptMarksAreBelieved(boolean areKept, long stored, Long checkpoint, long removed, long cleaned) {
        bed.log.compactor().marks().beforeCopy(20);
        bed.log.compactor().marks().raiseRemoved(stored);
        for (int offset = 0; offset < 10; offset++) {
            bed.log.stage(bed.replicated(offset, 0, "value"), AppendOrigin.REPLICATION, 0, bed.nowMs);
        }
        bed.log.write();
        OptionalLong cleanedOffset = checkpoint == null ? OptionalLong.empty() : OptionalLong.of(checkpoint);

        assertThat(recover(areKept, cleanedOffset)).isEqualTo(new CompactionMarks(removed, cleaned));
        assertThat(recover(true, cleanedOffset))
                .as("at the next start")
                .isEqualTo(new CompactionMarks(removed, cleaned));
    }

    /** An operator has renamed a {@code -stray} directory by hand. */
    @Test
    void aRebuildGoesOnIfItsFileWasHidden() throws IOException {
        String name = "rebuild-4-9-0-0-let_ottla_finish_before_starting_kafka.snapshot";
        bed.disk.open(bed.folder.resolve(name + ".unused"), Disk.Mode.CREATE).close();

        assertThat(marksAfterKill(true, OptionalLong.empty()).rebuild()).contains(new Rebuild(4, 9));
        assertThat(bed.names()).contains(name);
    }

    /** A restore over the folder leaves the rebuild's file, and brings back the segments that it had replaced. */
    @ParameterizedTest
    @CsvSource({"true, 4, 0", "false, 0, 9"})
    void onlyAKeptRebuildGoesOnWhereItWas(boolean areKept, long nextOffset, long unfitEndOffset) throws IOException {
        bed.disk
                .open(
                        bed.folder.resolve("rebuild-4-9-0-0-let_ottla_finish_before_starting_kafka.snapshot"),
                        Disk.Mode.CREATE)
                .close();
        Rebuild expected = new Rebuild(nextOffset, 9, 0, unfitEndOffset);

        assertThat(marksAfterKill(areKept, OptionalLong.empty()).rebuild()).contains(expected);
        assertThat(marksAfterKill(true, OptionalLong.empty()).rebuild()).contains(expected);
    }

    private CompactionMarks recover(boolean areKept, OptionalLong cleanedOffset) {
        StoredMarks marks = marksAfterKill(areKept, cleanedOffset);
        return new CompactionMarks(marks.offset(Mark.REMOVED), marks.offset(Mark.CLEANED));
    }

    private StoredMarks marksAfterKill(boolean areKept, OptionalLong cleanedOffset) {
        bed.disk = bed.simulatedDisk().afterKill();
        RecoveryRequest request = new RecoveryRequest(
                LogTestBed.PARTITION,
                bed.folder,
                bed.config(),
                ProducerSettings.DEFAULTS,
                LogCheckpoint.NONE.withCleanedOffset(cleanedOffset),
                false,
                bed.nowMs,
                DroppedPages.NONE);
        ExpectedLog expected = new ExpectedLog(
                LogCondition.SOUND,
                0,
                0,
                areKept ? Set.of(Kept.ALL_WRITES, Kept.COMPACTION_MARKS) : Set.of(Kept.ALL_WRITES));
        return LogRecovery.recover(bed.disk, request, Optional.of(expected))
                .files()
                .marks();
    }
}
