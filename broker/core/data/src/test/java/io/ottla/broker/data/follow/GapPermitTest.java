package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.compaction.CompactionConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

class GapPermitTest {
    private static final long HOUR_MS = 3_600_000;
    private static final long NOW_MS = 1_000 * HOUR_MS;
    private static final CompactionConfig DAY = retaining(24 * HOUR_MS);
    private static final CompactionConfig SECOND = retaining(1_000);

    private final GapPermit permit = new GapPermit();

    private void answer(boolean isLogEmpty, CompactionConfig config, long sentMs, long nowMs) {
        permit.answered(new GapPermit.Copy(isLogEmpty, 0, 0, List.of()), 0, List::of, config, sentMs, nowMs);
    }

    /** The copy has an open transaction, which the leader does not continue. */
    private void answer(boolean isLogEmpty, long removedOffset, long cleanedOffset) {
        GapPermit.Copy copy = new GapPermit.Copy(isLogEmpty, 10, cleanedOffset, List.of(1L));
        permit.answered(copy, removedOffset, List::of, DAY, NOW_MS, NOW_MS);
    }

    private static CompactionConfig retaining(long deleteRetentionMs) {
        return new CompactionConfig(0.5, 0, Long.MAX_VALUE, deleteRetentionMs);
    }

    @Test
    void fetchingAloneGivesNoPermit() {
        answer(false, DAY, NOW_MS, NOW_MS);

        assertThat(permit.isValid(DAY, NOW_MS)).isFalse();
    }

    @Test
    void aCopyFromAnEmptyLogMayTakeLongerThanTheRetention() {
        answer(true, SECOND, NOW_MS, NOW_MS);
        for (long timeMs = NOW_MS; timeMs <= NOW_MS + HOUR_MS; timeMs += 10_000) {
            answer(false, SECOND, timeMs, timeMs);
        }

        assertThat(permit.isValid(SECOND, NOW_MS + HOUR_MS)).isTrue();
    }

    @Test
    void aRemovalBeyondTheCleanedPartOfACopyEndsItsPermit() {
        answer(true, 50, 0);

        answer(false, 50, 0);
        answer(false, 80, 80);
        assertThat(permit.isValid(DAY, NOW_MS)).isTrue();

        answer(false, 81, 80);
        assertThat(permit.isValid(DAY, NOW_MS)).isFalse();
    }

    @Test
    void anAnswerThatLayUnreadRenewsNothing() {
        answer(true, SECOND, NOW_MS, NOW_MS);
        long thawedMs = NOW_MS + SECOND.holdMs();

        answer(false, SECOND, NOW_MS + 1, thawedMs);
        answer(false, SECOND, thawedMs, thawedMs);

        assertThat(permit.isValid(SECOND, thawedMs)).isFalse();
    }
}
