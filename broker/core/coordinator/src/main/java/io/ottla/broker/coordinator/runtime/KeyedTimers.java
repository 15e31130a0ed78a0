package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.shard.Timers;
import io.ottla.storage.Moment;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

/**
 * The timers of one coordinator, by key. Owned by the coordinator's shard.
 *
 * <p>Each heartbeat of a member postpones a timer. Postponing only notes the new deadline. The shard's timer still
 * fires at its old time, and is then set again. This avoids a new timer object for each heartbeat.
 *
 * <p>A pause of the shard postpones all timers by its length, since the members' requests lie unread meanwhile.
 */
final class KeyedTimers {
    private final Timers timers;
    private final LongSupplier pausedMs;
    private final ObjLongConsumer<TimerCommand.Key> due;
    private final Map<TimerCommand.Key, Alarm> set = new HashMap<>();

    /**
     * @param pausedMs the total length of the shard's pauses
     * @param due called when a timer fires, with its key and the current time
     */
    KeyedTimers(Timers timers, LongSupplier pausedMs, ObjLongConsumer<TimerCommand.Key> due) {
        this.timers = timers;
        this.pausedMs = pausedMs;
        this.due = due;
    }

    void obey(TimerCommand command) {
        switch (command) {
            case TimerCommand.Set timer -> set(timer.key(), timer.deadlineMs());
            case TimerCommand.Cancel cancel -> cancel(cancel.key());
        }
    }

    private void set(TimerCommand.Key key, long deadlineMs) {
        Alarm known = set.get(key);
        if (known == null) {
            set.put(key, new Alarm(key, deadlineMs));
        } else {
            known.moveTo(deadlineMs);
        }
    }

    private void cancel(TimerCommand.Key key) {
        Alarm known = set.remove(key);
        if (known != null) {
            known.timer.cancel();
        }
    }

    void cancelAll() {
        set.values().forEach(alarm -> alarm.timer.cancel());
        set.clear();
    }

    /** The deadline of one key, and a shard timer that fires at the deadline or before it. */
    private final class Alarm implements Timers.Task {
        private final TimerCommand.Key key;
        private Timers.Timer timer;
        /**
         * The delay from the shard's timer to the key's deadline. It stays right when the system's clock is corrected.
         * A stored time of day would not.
         */
        private long putOffMs;

        /** The total length of the shard's pauses when the deadline was set. */
        private long pausedBeforeMs;

        private Alarm(TimerCommand.Key key, long deadlineMs) {
            this.key = key;
            setTimer(deadlineMs);
        }

        private void moveTo(long newDeadlineMs) {
            pausedBeforeMs = pausedMs.getAsLong();
            putOffMs = newDeadlineMs - timer.deadlineMs();
            if (putOffMs < 0) {
                timer.cancel();
                setTimer(newDeadlineMs);
            }
        }

        private void setTimer(long deadlineMs) {
            timer = timers.at(deadlineMs, this);
            putOffMs = 0;
            pausedBeforeMs = pausedMs.getAsLong();
        }

        @Override
        public void fire(long nowMs) {
            long deadlineMs = Moment.later(timer.deadlineMs() + putOffMs, pausedMs.getAsLong() - pausedBeforeMs);
            if (nowMs < deadlineMs) {
                setTimer(deadlineMs);
            } else {
                set.remove(key);
                due.accept(key, nowMs);
            }
        }
    }
}
