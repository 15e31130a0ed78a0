package io.ottla.broker.console.share;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Bounds the memory of the copies of the cluster's state. Each active user has one, since each may see other things.
 * A copy is counted while it is gathered, and leaves out what finds no room. Any thread may use this class.
 *
 * <p>The copies get what the node's own state leaves of half the heap, from a sixteenth to a quarter of the heap. Each
 * copy may have a 256th of the heap in any case, so a user with a few topics and groups never lacks room.
 */
public final class Copies {
    private static final int SMALL_DIVISOR = 256;

    /** The size of a list is known only after it has arrived. */
    private static final int LISTS_MAX = 2;

    private final long heapBytes;
    private final LongSupplier stateBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final Semaphore lists = new Semaphore(LISTS_MAX, true);

    /** A part of the cluster's state does not fit into a copy. The message names the limit. */
    public static final class NoRoomException extends IOException {
        private static final long serialVersionUID = 1;

        private NoRoomException(String message) {
            super(message);
        }
    }

    /** Asks a broker for a list of any length, and counts the list. */
    @FunctionalInterface
    public interface Inquiry<T> {
        T ask() throws IOException;
    }

    /** @param stateBytes the part of the node's budget for state that is in use */
    public Copies(long heapBytes, LongSupplier stateBytes) {
        this.heapBytes = heapBytes;
        this.stateBytes = stateBytes;
    }

    private long totalBytes() {
        return Math.clamp(heapBytes / 2 - stateBytes.getAsLong(), heapBytes / 16, heapBytes / 4);
    }

    public Copy newCopy() {
        return newCopy(() -> {});
    }

    /** @param forget drops what the user keeps beside a large copy, whenever the copy is dropped */
    public Copy newCopy(Runnable forget) {
        return new Copy(forget);
    }

    /** The account of one user's copy. Used by one thread at a time, except for {@link #isCut}. */
    public final class Copy {
        private final Runnable forget;

        /** Includes the room of the last census, which the present one uses again. */
        private long heldBytes;

        private long gatheredBytes;
        private boolean lacksRoom;
        private volatile boolean isCut;

        private Copy(Runnable forget) {
            this.forget = forget;
        }

        /** Runs a census, which counts its findings by {@link #add}. They replace the earlier ones. */
        public <T> T gather(Inquiry<T> census) throws IOException {
            gatheredBytes = 0;
            lacksRoom = false;
            T found = census.ask();
            hold(gatheredBytes);
            isCut = lacksRoom;
            return found;
        }

        /** Lets only a few copies wait for lists at once. */
        public <T> T list(Inquiry<T> inquiry) throws IOException {
            lists.acquireUninterruptibly();
            try {
                return inquiry.ask();
            } finally {
                lists.release();
            }
        }

        /** The bytes that the present census may still add. */
        public long roomBytes() {
            long ofOthers = usedBytes.get() - heldBytes;
            return Math.max(heapBytes / SMALL_DIVISOR, totalBytes() - ofOthers) - gatheredBytes;
        }

        public void add(long bytes) throws NoRoomException {
            if (bytes > roomBytes()) {
                throw noRoom();
            }
            count(bytes);
        }

        /** Topics cannot be left out. The budget for state bounds them, so they fit if no other copy is large. */
        public void addTopics(long bytes) throws NoRoomException {
            if (usedBytes.get() - heldBytes <= heapBytes / 16) {
                count(bytes);
            } else {
                add(bytes);
            }
        }

        private void count(long bytes) {
            gatheredBytes += bytes;
            hold(Math.max(heldBytes, gatheredBytes));
        }

        private void hold(long bytes) {
            usedBytes.addAndGet(bytes - heldBytes);
            heldBytes = bytes;
        }

        /** Notes that the present census leaves something out, and returns the reason. */
        public NoRoomException noRoom() {
            lacksRoom = true;
            return new NoRoomException("the console is at its limit of " + (totalBytes() >> 20)
                    + " MiB for its users' copies of the cluster's state. Delete unused groups, or raise OTTLA_HEAP");
        }

        /** True if the last census has left something out. */
        public boolean isCut() {
            return isCut;
        }

        public void drop() {
            if (heldBytes > heapBytes / SMALL_DIVISOR) {
                forget.run();
            }
            hold(0);
        }
    }
}
