package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.compaction.CompactionConfig;
import org.junit.jupiter.api.Test;

class GapPermitTest {
    private static final long HOUR_MS = 3_600_000;
    private static final long NOW_MS = 1_000 * HOUR_MS;
    private static final CompactionConfig DAY = retaining(24 * HOUR_MS);
    private static final CompactionConfig SECOND = retaining(1_000);

    private final GapPermit permit = new GapPermit();

    private static CompactionConfig retaining(long deleteRetentionMs) {
        return new CompactionConfig(0.5, 0, Long.MAX_VALUE, deleteRetentionMs);
    }

    @Test
    void fetchingAloneGivesNoPermit() {
        permit.answered(false, DAY, NOW_MS, NOW_MS);

        assertThat(permit.isValid(DAY, NOW_MS)).isFalse();
    }

    @Test
    void aCopyFromAnEmptyLogMayTakeLongerThanTheRetention() {
        permit.answered(true, SECOND, NOW_MS, NOW_MS);
        for (long timeMs = NOW_MS; timeMs <= NOW_MS + HOUR_MS; timeMs += 10_000) {
            permit.answered(false, SECOND, timeMs, timeMs);
        }

        assertThat(permit.isValid(SECOND, NOW_MS + HOUR_MS)).isTrue();
    }

    @Test
    void aRemovalBeyondTheCleanedPartOfACopyEndsItsPermit() {
        permit.noteRemoved(50, 0);
        permit.answered(true, DAY, NOW_MS, NOW_MS);

        permit.noteRemoved(50, 0);
        permit.noteRemoved(80, 80);
        assertThat(permit.isValid(DAY, NOW_MS)).isTrue();

        permit.noteRemoved(81, 80);
        assertThat(permit.isValid(DAY, NOW_MS)).isFalse();
    }

    @Test
    void anAnswerThatLayUnreadRenewsNothing() {
        permit.answered(true, SECOND, NOW_MS, NOW_MS);
        long thawedMs = NOW_MS + SECOND.holdMs();

        permit.answered(false, SECOND, NOW_MS + 1, thawedMs);
        permit.answered(false, SECOND, thawedMs, thawedMs);

        assertThat(permit.isValid(SECOND, thawedMs)).isFalse();
    }
}
