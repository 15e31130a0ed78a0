package io.ottla.storage.budget;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Tells a corrected application from a leak, once the budget has no room for either. A leak brings new producer ids all
 * the time, and a corrected application brings a few. So after each pause without a new id, a few ids are admitted.
 *
 * <p>The old ids stay until they expire, since any of them may still repeat a batch. The pause doubles with each round of
 * admitted ids, so a leak that waits after each refusal gains little. Any thread may call the methods.
 */
final class Newcomers {
    static final long PAUSE_MS_MIN = 1_000;
    static final long PAUSE_MS_MAX = 60_000;

    /** An id that comes again, for another partition or another try, is not new. So many ids are recognised. */
    private static final int IDS_MAX = 256;

    private static final State CALM = new State(new long[0], new long[0], 0, 0, 0);

    private final int idsOfRound;
    private final AtomicReference<State> state = new AtomicReference<>(CALM);

    /**
     * @param newIdMs the time of the latest new id
     * @param idsLeft the ids that may still come without a further pause
     * @param idsInAll the admitted ids since the budget last had room
     */
    @SuppressWarnings("ArrayRecordComponent") // The arrays never change, and no states are compared.
    private record State(long[] admitted, long[] refused, long newIdMs, int idsLeft, long idsInAll) {}

    Newcomers(long idsOfRound) {
        this.idsOfRound = Math.clamp(idsOfRound, 16, IDS_MAX);
    }

    /** @param earlierMs the time at which the partition has last admitted a producer. The first pause counts from it */
    boolean admits(long id, long earlierMs, long nowMs) {
        state.compareAndSet(CALM, new State(CALM.admitted(), CALM.refused(), earlierMs, 0, 0));
        return has(state.updateAndGet(before -> after(before, id, nowMs)).admitted(), id);
    }

    /** Called when the budget has room again. */
    void calmDown() {
        state.set(CALM);
    }

    private State after(State before, long id, long nowMs) {
        if (has(before.admitted(), id)) {
            return before;
        }
        long pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN << Math.min(before.idsInAll() / idsOfRound, Byte.SIZE));
        // The latest id seems to be in the future if the clock was set back.
        int idsLeft = Math.abs(nowMs - before.newIdMs()) >= pauseMs ? idsOfRound : before.idsLeft();
        if (idsLeft > 0) {
            return new State(with(before.admitted(), id), before.refused(), nowMs, idsLeft - 1, before.idsInAll() + 1);
        }
        return has(before.refused(), id)
                ? before
                : new State(before.admitted(), with(before.refused(), id), nowMs, 0, before.idsInAll());
    }

    private static boolean has(long[] ids, long id) {
        for (long known : ids) {
            if (known == id) {
                return true;
            }
        }
        return false;
    }

    private static long[] with(long[] ids, long id) {
        long[] more = Arrays.copyOfRange(ids, ids.length < IDS_MAX ? 0 : 1, ids.length + 1);
        more[more.length - 1] = id;
        return more;
    }
}
