package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Timers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that a coordinator's timers fire on time. A shard runs the coordinator, and has timers of its own. Each
 * heartbeat postpones a timer of the coordinator. Heartbeats are frequent, so they must not each set a new timer of the
 * shard.
 */
class KeyedTimersTest {
    private record Name(String name) implements TimerCommand.Key {}

    private static final Name A = new Name("a");
    private static final Name B = new Name("b");

    private final ScriptedTimers shard = new ScriptedTimers();
    /** The timers that have fired, each with the time: {@code a100} is timer {@code a} at 100 ms. */
    private final List<String> fired = new ArrayList<>();

    private final KeyedTimers timers =
            new KeyedTimers(shard, () -> 0, (key, nowMs) -> fired.add(((Name) key).name() + nowMs));

    @Test
    void aTimerFiresOnceWhenItIsDue() {
        set(A, 100);
        shard.advance(99);
        assertThat(fired).isEmpty();
        shard.advance(100);
        shard.advance(1_000);
        assertThat(fired).containsExactly("a100");
    }

    @Test
    void aPostponedTimerFiresOnlyAtItsLastDeadline() {
        set(A, 100);
        for (long nowMs = 0; nowMs <= 500; nowMs += 10) {
            set(A, nowMs + 100);
            shard.advance(nowMs);
        }
        assertThat(fired).isEmpty();
        shard.advance(599);
        assertThat(fired).isEmpty();
        shard.advance(600);
        assertThat(fired).containsExactly("a600");
    }

    @Test
    void postponingATimerSetsNoShardTimer() {
        set(A, 100);
        for (int i = 1; i <= 50; i++) {
            set(new Name("a"), 100 + i);
        }
        assertThat(shard.everSet()).isEqualTo(1);
    }

    @Test
    void aTimerMovedToAnEarlierDeadlineFiresOnceAtItsNewDeadline() {
        set(A, 100);
        set(A, 50);
        shard.advance(50);
        shard.advance(200);
        assertThat(fired).containsExactly("a50");
    }

    @Test
    void aPostponedTimerThatIsCancelledDoesNotFire() {
        set(A, 100);
        set(B, 100);
        set(A, 200);
        timers.obey(new TimerCommand.Cancel(A));
        shard.advance(1_000);
        assertThat(fired).containsExactly("b1000");
        assertThat(shard.waiting()).isZero();
    }

    @Test
    void aTimerCanBeMovedAfterItsShardTimerFiredTooEarly() {
        set(A, 100);
        set(A, 150);
        shard.advance(100);
        set(A, 120);
        shard.advance(120);
        assertThat(fired).containsExactly("a120");
        shard.advance(1_000);
        assertThat(fired).hasSize(1);
    }

    @Test
    void onlyNewTimersFireAfterAllAreCancelled() {
        set(A, 100);
        set(B, 200);
        timers.cancelAll();
        shard.advance(1_000);
        assertThat(fired).isEmpty();
        set(A, 1_100);
        shard.advance(1_100);
        assertThat(fired).containsExactly("a1100");
    }

    @Test
    void settingTheClockDoesNotDelayAPostponedTimer() {
        for (long setByMs : new long[] {-5_000, 5_000}) {
            fired.clear();
            Shard real = new Shard(0, 16);
            real.send(turn -> {
                KeyedTimers ofShard =
                        new KeyedTimers(turn.timers(), turn::pausedMs, (key, nowMs) -> fired.add("" + nowMs));
                ofShard.obey(new TimerCommand.Set(A, turn.nowMs() + 100));
                ofShard.obey(new TimerCommand.Set(A, turn.nowMs() + 150));
            });
            real.turn(10_000, 0);
            real.turn(10_100 + setByMs, 100);
            real.turn(10_149 + setByMs, 149);
            assertThat(fired).isEmpty();
            real.turn(10_150 + setByMs, 150);
            assertThat(fired).containsExactly("" + (10_150 + setByMs));
        }
    }

    @Test
    void aPauseOfTheShardPostponesOnlyTheTimersFromBeforeIt() {
        Shard real = new Shard(0, 16);
        List<KeyedTimers> ofShard = new ArrayList<>();
        real.send(turn -> {
            ofShard.add(new KeyedTimers(
                    turn.timers(), turn::pausedMs, (key, nowMs) -> fired.add(((Name) key).name() + nowMs)));
            ofShard.getFirst().obey(new TimerCommand.Set(A, 6_000));
            ofShard.getFirst().obey(new TimerCommand.Set(B, 6_000));
        });
        real.turn(0);

        real.wasPaused(8_000);
        real.send(turn -> ofShard.getFirst().obey(new TimerCommand.Set(B, 15_000)));
        for (long nowMs : new long[] {9_000, 13_999, 14_000, 14_999, 15_000}) {
            real.turn(nowMs);
        }

        assertThat(fired).containsExactly("a14000", "b15000");
    }

    private void set(Name key, long deadlineMs) {
        timers.obey(new TimerCommand.Set(key, deadlineMs));
    }

    /** Fires timers when the test advances the time. */
    private static final class ScriptedTimers implements Timers {
        private final List<Entry> entries = new ArrayList<>();
        private int everSet;

        private record Entry(ScriptedTimers timers, long deadlineMs, Task task) implements Timer {
            @Override
            public void cancel() {
                timers.entries.remove(this);
            }
        }

        @Override
        public Timer at(long deadlineMs, Task task) {
            everSet++;
            entries.add(new Entry(this, deadlineMs, task));
            return entries.getLast();
        }

        void advance(long nowMs) {
            for (Entry entry : List.copyOf(entries)) {
                if (entry.deadlineMs() <= nowMs) {
                    entry.cancel();
                    entry.task().fire(nowMs);
                }
            }
        }

        int everSet() {
            return everSet;
        }

        int waiting() {
            return entries.size();
        }
    }
}
