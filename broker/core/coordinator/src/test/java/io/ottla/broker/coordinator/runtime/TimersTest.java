package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.Diary.Command;
import org.junit.jupiter.api.Test;

/**
 * Tests the timers of a coordinator. The coordinator is a {@link Diary}. For example, when the timer {@code alarm}
 * fires at 5 ms, the diary stores {@code rang at 5} under {@code alarm}. Each firing writes a batch of one record.
 * {@code batches()} lists the number of records in each batch.
 */
class TimersTest {
    private static final long START_MS = 1_000_000;

    private final DiaryBroker diaries = DiaryBroker.start();

    @Test
    void aTimerFiresOnceAtItsTime() {
        diaries.ask(new Command.SetTimer("alarm", START_MS + 100));
        diaries.broker.advance(80);
        assertThat(diaries.diary().words).isEmpty();

        diaries.broker.advance(20);
        assertThat(diaries.diary().words).containsEntry("alarm", "rang at " + (START_MS + 100));

        diaries.broker.advance(1_000);
        assertThat(diaries.batches()).containsExactly(1);
    }

    @Test
    void settingATimerAgainMovesIt() {
        diaries.ask(new Command.SetTimer("alarm", START_MS + 100));
        diaries.ask(new Command.SetTimer("alarm", START_MS + 200));
        diaries.broker.advance(200);

        assertThat(diaries.diary().words).containsEntry("alarm", "rang at " + (START_MS + 200));
        assertThat(diaries.batches()).containsExactly(1);
    }

    @Test
    void aCancelledTimerDoesNotFire() {
        diaries.ask(new Command.SetTimer("alarm", START_MS + 100));
        diaries.ask(new Command.CancelTimer("alarm"));
        diaries.ask(new Command.CancelTimer("none such"));
        diaries.broker.advance(1_000);

        assertThat(diaries.diary().words).isEmpty();
    }

    @Test
    void aTimerIsTriedAgainWhenItsDecisionFails() {
        // While this word is stored, the diary fails when a timer fires.
        diaries.ask(new Command.Write(Diary.SPEECHLESS, "yes"));
        diaries.ask(new Command.SetTimer("alarm", START_MS + 100));
        diaries.broker.advance(200);
        assertThat(diaries.diary().words).doesNotContainKey("alarm");

        diaries.ask(new Command.Erase(Diary.SPEECHLESS));
        diaries.broker.advance(10_000);

        assertThat(diaries.diary().words).containsKey("alarm");
    }
}
