package io.ottla.broker.observe.console.share;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.function.ToLongFunction;

/**
 * Bounds the memory of the copies of the cluster's state. Each active user has one, since each may see other things.
 * If the copies do not fit together, their users take turns. Any thread may use this class.
 *
 * <ul>
 *   <li>A small copy counts nothing and never takes turns.
 *   <li>One copy counts as at most the total, so a user who is alone is always served.
 *   <li>A copy is counted while it is gathered. If it finds no room, it is dropped. Its size is unknown then, so it
 *       waits for the total, and gives back what it has not needed.
 *   <li>A copy exists twice while it is renewed. Renewals have half of the total in addition.
 * </ul>
 */
public final class Copies {
    private static final int HEAP_DIVISOR = 4;
    private static final int SMALL_DIVISOR = 64;
    private static final int KIB = 1 << 10;

    /** The size of a list is known only after it has arrived. */
    private static final int LISTS_MAX = 2;

    private final int totalKib;
    private final Semaphore room;
    private final Semaphore renewals;
    private final Semaphore lists = new Semaphore(LISTS_MAX, true);

    /** Ends a census whose copy does not fit beside the others. */
    public static final class NoRoomException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Asks a broker. */
    @FunctionalInterface
    public interface Inquiry<T> {
        T ask() throws IOException;
    }

    public Copies(long heapBytes) {
        this.totalKib = Math.clamp(heapBytes / HEAP_DIVISOR / KIB, 1, Integer.MAX_VALUE);
        this.room = new Semaphore(totalKib, true);
        this.renewals = new Semaphore(totalKib / 2, true);
    }

    public Copy newCopy() {
        return newCopy(() -> {});
    }

    /** @param forget drops what the user keeps beside a large copy, whenever the copy is dropped */
    public Copy newCopy(Runnable forget) {
        return new Copy(forget);
    }

    /** The account of one user's copy. Used by one thread at a time, except for {@link #isWaiting}. */
    public final class Copy {
        private final Runnable forget;
        private int heldKib;
        private int wantedKib;
        private long gatheredBytes;
        private volatile boolean isWaiting;

        private Copy(Runnable forget) {
            this.forget = forget;
        }

        /** Waits for room, if the copy was dropped for lack of it. */
        public void awaitTurn() throws InterruptedException {
            if (wantedKib > 0) {
                isWaiting = true;
                room.acquire(wantedKib);
                isWaiting = false;
                heldKib = wantedKib;
                wantedKib = 0;
            }
        }

        public boolean isWaiting() {
            return isWaiting;
        }

        /** Runs a census, which counts its findings by {@link #add} and {@link #list}. They replace the earlier ones. */
        public <T> T gather(Inquiry<T> census) throws IOException, InterruptedException {
            int secondKib = gatheredBytes == 0 ? 0 : Math.min(heldKib, totalKib / 2);
            if (secondKib > 0) {
                renewals.acquire(secondKib);
            }
            try {
                gatheredBytes = 0;
                T found = census.ask();
                room.release(heldKib - neededKib());
                heldKib = neededKib();
                return found;
            } finally {
                renewals.release(secondKib);
            }
        }

        /** Asks for a list of any length, and counts it. */
        public <T> T list(Inquiry<T> inquiry, ToLongFunction<T> bytes) throws IOException {
            lists.acquireUninterruptibly();
            try {
                T list = inquiry.ask();
                add(bytes.applyAsLong(list));
                return list;
            } finally {
                lists.release();
            }
        }

        /** @throws NoRoomException if the caller must {@link #drop} the copy */
        public void add(long bytes) {
            gatheredBytes += bytes;
            int moreKib = neededKib() - heldKib;
            if (moreKib <= 0) {
                return;
            }
            boolean isBehindOthers = heldKib == 0 && room.hasQueuedThreads();
            if (isBehindOthers || !room.tryAcquire(moreKib)) {
                wantedKib = totalKib;
                throw new NoRoomException();
            }
            heldKib += moreKib;
        }

        private int neededKib() {
            long kib = Math.ceilDiv(gatheredBytes, KIB);
            return kib <= totalKib / SMALL_DIVISOR ? 0 : (int) Math.min(kib, totalKib);
        }

        /** Returns true if another user waits for this copy's room. The caller must then {@link #drop} the copy. */
        public boolean givesWay() {
            boolean isInTheWay = heldKib > 0 && room.hasQueuedThreads();
            wantedKib = isInTheWay ? heldKib : 0;
            return isInTheWay;
        }

        public void drop() {
            if (heldKib > 0) {
                forget.run();
            }
            room.release(heldKib);
            heldKib = 0;
            gatheredBytes = 0;
        }

        /** Names the limit to a user who has waited in vain. */
        public String limit() {
            return "the console is at its limit of " + totalKib / KIB
                    + " MiB for its users' copies of the cluster's state, so users take turns: try again";
        }
    }
}
