package io.ottla.broker.shard;

import io.ottla.storage.Moment;

/**
 * Timers with a resolution of one millisecond. To set, cancel or fire a timer takes the same time however many timers
 * there are. Belongs to one shard.
 *
 * <p>A deadline is read as a number in base 64. The wheel has a level for each digit, and a slot for each value of the
 * digit. A timer waits at the highest digit in which its deadline differs from the present time. When the time of the
 * slot begins, the timer moves to a lower level. At level 0, it fires.
 *
 * <p>For example, a timer is set at 0 ms for 130 ms, which is 2 × 64 + 2. It waits in slot 2 of level 1. At 128 ms, it
 * moves to slot 2 of level 0. At 130 ms, it fires.
 *
 * <pre>
 *   level 0: 64 slots of 1 ms │ level 1: 64 slots of 64 ms │ level 2: 64 slots of 4096 ms │ ... eleven levels: any long
 * </pre>
 *
 * <p>The owner gives deadlines as time of day. The wheel converts them to its own monotonic clock. A timer keeps its
 * delay when the time of day is changed.
 */
final class TimerWheel implements Timers {
    private static final int DIGIT_BITS = 6;
    private static final int SLOTS = 1 << DIGIT_BITS;
    private static final int SLOT_MASK = SLOTS - 1;
    private static final int LEVELS = (Long.SIZE + DIGIT_BITS - 1) / DIGIT_BITS;

    private final Slot[] slots = new Slot[LEVELS * SLOTS];
    /** For each level, the slots that have timers, as a bit set. */
    private final long[] takenSlots = new long[LEVELS];

    private long reachedMs;
    /** The time of day minus the time of the wheel's clock. */
    private long leadMs;

    private int size;

    @Override
    public Timer at(long deadlineMs, Task task) {
        Entry entry = new Entry(this, Math.max(Moment.later(deadlineMs, -leadMs), reachedMs + 1), task);
        hang(entry);
        size++;
        return entry;
    }

    /**
     * Notes that the time of day is {@code ownersNowMs} when the wheel's clock shows {@code nowMs}. Until the first
     * call, the wheel assumes that both are the same.
     */
    void compareClocks(long ownersNowMs, long nowMs) {
        leadMs = ownersNowMs - nowMs;
    }

    /**
     * Fires all timers that are due at the wheel's time {@code nowMs}, in the order of their deadlines. If
     * {@code nowMs} is earlier than in a previous call, no timer fires.
     */
    int advance(long nowMs) {
        int fired = 0;
        for (int level = lowestTakenLevel(); level < LEVELS; level = lowestTakenLevel()) {
            long slotStartMs = firstTakenSlotStartMs(level);
            if (slotStartMs > nowMs) {
                break;
            }
            reachedMs = slotStartMs;
            Slot slot = slots[slotIndex(level, slotStartMs)];
            if (level == 0) {
                fired += fireAll(slot, nowMs);
            } else {
                spread(slot);
            }
        }
        reachedMs = Math.max(reachedMs, nowMs);
        return fired;
    }

    /**
     * The wheel's time at which to call {@link #advance} next. No timer fires earlier. {@link Long#MAX_VALUE} when no
     * timer is set. Timers move to lower levels in the turn that fires the first of them, and need no turn for that.
     */
    long nextTurnMs() {
        int level = lowestTakenLevel();
        return level == LEVELS ? Long.MAX_VALUE : slots[slotIndex(level, firstTakenSlotStartMs(level))].earliestMs;
    }

    int size() {
        return size;
    }

    private int fireAll(Slot slot, long nowMs) {
        int fired = 0;
        for (Entry entry = slot.next(); entry != null; entry = slot.next()) {
            remove(entry);
            fired++;
            entry.task.fire(nowMs + leadMs);
        }
        return fired;
    }

    private void spread(Slot slot) {
        for (Entry entry = slot.next(); entry != null; entry = slot.next()) {
            entry.unlink();
            hang(entry);
        }
        clearIfEmpty(slot);
    }

    private void hang(Entry entry) {
        int level = levelOf(entry.deadlineMs);
        int index = slotIndex(level, entry.deadlineMs);
        Slot slot = slots[index];
        if (slot == null) {
            slot = new Slot(level, index & SLOT_MASK);
            slots[index] = slot;
        }
        slot.append(entry);
        takenSlots[level] |= 1L << slot.position;
    }

    private void remove(Entry entry) {
        Slot slot = entry.slot;
        entry.unlink();
        clearIfEmpty(slot);
        size--;
    }

    private void clearIfEmpty(Slot slot) {
        if (slot.next() == null) {
            takenSlots[slot.level] &= ~(1L << slot.position);
        }
    }

    private int levelOf(long deadlineMs) {
        long differing = (deadlineMs ^ reachedMs) | SLOT_MASK;
        return (Long.SIZE - 1 - Long.numberOfLeadingZeros(differing)) / DIGIT_BITS;
    }

    private int lowestTakenLevel() {
        int level = 0;
        while (level < LEVELS && takenSlots[level] == 0) {
            level++;
        }
        return level;
    }

    private long firstTakenSlotStartMs(int level) {
        long position = Long.numberOfTrailingZeros(takenSlots[level]);
        int digitsBelow = level * DIGIT_BITS;
        long above = level == LEVELS - 1 ? 0 : reachedMs >>> (digitsBelow + DIGIT_BITS) << (digitsBelow + DIGIT_BITS);
        return above | position << digitsBelow;
    }

    private static int slotIndex(int level, long timeMs) {
        return level * SLOTS + (int) (timeMs >>> (level * DIGIT_BITS) & SLOT_MASK);
    }

    /** The timers of one slot, linked as a ring. The slot itself is the link between the last timer and the first. */
    private static final class Slot extends Link {
        private final int level;
        private final int position;

        /** The earliest deadline since the slot was empty. Its timer may be cancelled. */
        private long earliestMs;

        private Slot(int level, int position) {
            this.level = level;
            this.position = position;
        }

        private Entry next() {
            return after == this ? null : (Entry) after;
        }

        private void append(Entry entry) {
            earliestMs = next() == null ? entry.deadlineMs : Math.min(earliestMs, entry.deadlineMs);
            entry.slot = this;
            entry.before = before;
            entry.after = this;
            before.after = entry;
            before = entry;
        }
    }

    private static final class Entry extends Link implements Timer {
        private final TimerWheel wheel;
        /** The wheel's time at which the task is due. */
        private final long deadlineMs;

        private final Task task;
        private Slot slot;

        private Entry(TimerWheel wheel, long deadlineMs, Task task) {
            this.wheel = wheel;
            this.deadlineMs = deadlineMs;
            this.task = task;
        }

        private void unlink() {
            before.after = after;
            after.before = before;
            slot = null;
        }

        @Override
        public void cancel() {
            if (slot != null) {
                wheel.remove(this);
            }
        }

        @Override
        public long deadlineMs() {
            return Moment.later(deadlineMs, wheel.leadMs);
        }
    }

    private abstract static class Link {
        Link before = this;
        Link after = this;
    }
}
