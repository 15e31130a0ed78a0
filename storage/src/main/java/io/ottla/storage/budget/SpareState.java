package io.ottla.storage.budget;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The {@link Spare} state of all owners of a node. Any thread may call it. */
final class SpareState {
    /** A smaller part would keep the order by age more exactly, but would need more rounds. */
    private static final double PART_OF_AGES_MIN = 1.0 / 16;

    private final AtomicLong bytes = new AtomicLong();
    private final Map<Account, Long> oldestUsesMs = new ConcurrentHashMap<>();

    void change(Account owner, Spare before, Spare after) {
        bytes.addAndGet(after.bytes() - before.bytes());
        oldestUsesMs.compute(owner, (key, former) -> after.bytes() == 0 ? null : after.oldestUseMs());
    }

    long bytes() {
        return bytes.get();
    }

    /**
     * Returns the latest time of use of the state that goes now. So the oldest state of the node goes first, although
     * each owner knows only its own. The time rises with the need, so that an owner that is stuck holds up no other.
     *
     * @param newestUseMs the latest time of use that spare state can have
     */
    long cutoffMs(long excessBytes, long newestUseMs) {
        long oldestMs = oldestUsesMs.values().stream().reduce(newestUseMs, Math::min);
        double need = (double) excessBytes / Math.max(1, bytes());
        double part = Math.max(PART_OF_AGES_MIN, need * need);
        return oldestMs + (long) (part * (newestUseMs - oldestMs));
    }
}
