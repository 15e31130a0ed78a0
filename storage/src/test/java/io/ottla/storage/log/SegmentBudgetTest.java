package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.log.environment.PendingDeletions;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Segments and their deleted files take heap, so their number has a limit. */
class SegmentBudgetTest {
    private static final int BUDGET_BYTES = 50_000;
    private static final int RECORDS = 300;

    private final LogTestBed bed = LogTestBed.simulated(1);

    private void flood(String key, int value) {
        bed.budget = new StateBudget(BUDGET_BYTES, kind -> {});
        bed.with(key, value).with("index.interval.bytes", 0).open();
        for (int i = 0; i < RECORDS; i++) {
            bed.nowMs += 2;
            bed.append("record " + i);
        }
    }

    @ParameterizedTest
    @CsvSource({"segment.ms, 1", "segment.index.bytes, 24", "segment.bytes, 100"})
    void theLastSegmentTakesAllRecordsWhileTheBudgetIsSpent(String key, int value) {
        flood(key, value);

        assertThat(bed.log.segmentCount()).isBetween(10, RECORDS / 3);
        assertThat(bed.restart().readAll(0)).hasSize(RECORDS);
    }

    @Test
    void aLogOverTheBudgetOpensWholeAndAClosedOneTakesNothing() {
        flood("segment.ms", 1);
        StateBudget before = bed.budget;
        bed.budget = new StateBudget(BUDGET_BYTES / 10, kind -> {});

        assertThat(bed.restart().readAll(0)).hasSize(RECORDS);
        assertThat(bed.budget.usedBytes()).isEqualTo(BUDGET_BYTES);
        assertThat(before.usedBytes()).isZero();
    }

    @Test
    void deletedSegmentsMakeRoomForNewOnes() {
        flood("segment.ms", 1);
        bed.log.updateHighWatermark(RECORDS);
        bed.log.advanceLogStartOffset(RECORDS - 1);
        bed.log.retention().apply(bed.nowMs);
        assertThat(bed.budget.usedBytes()).isZero();

        bed.nowMs += 2;
        bed.append("later");

        assertThat(bed.log.segmentCount()).isEqualTo(2);
    }

    @Test
    void theEarliestFilesAreDueAtOnceWhenTooManyWait() {
        List<Path> files = Collections.nCopies(1_000, bed.folder);
        for (int i = 0; i < 100; i++) {
            bed.deletions.add(LogTestBed.LOG_DIR, files, 0, 1_000 + i);
        }

        assertThat(bed.deletions.takeDue(0))
                .hasSizeBetween(90, 99)
                .first()
                .extracting(PendingDeletions.Deletion::dueMs)
                .isEqualTo(1_000L);
        assertThat(bed.deletions.takeDue(0)).isEmpty();
    }
}
