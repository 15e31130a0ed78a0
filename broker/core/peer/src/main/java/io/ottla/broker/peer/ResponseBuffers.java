package io.ottla.broker.peer;

import io.ottla.wire.io.DirectMemory;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps the buffers of large responses for the next responses, on any connection. New memory would be slow, since the
 * kernel clears it first. A buffer that stays idle for {@link #IDLE_MS} is dropped. Any thread may use this class.
 *
 * <p>A buffer has room for a power of two of records, and a sixteenth more for their headers.
 */
public final class ResponseBuffers {
    /** Smaller responses get a buffer each, on the heap. */
    static final int BYTES_MIN = 16 << 10;

    /** Larger responses are rare, so no memory is kept for them. */
    static final int BYTES_MAX = 17 << 20;

    static final int IDLE_MS = 15_000;

    private final long spareBytes;
    private final PeerLoop loop;

    /** The newest comes first. The thread that removes a buffer owns it. */
    private final Deque<Idle> idle = new ConcurrentLinkedDeque<>();

    private final AtomicLong idleBytes = new AtomicLong();
    private final AtomicLong uncollectedBytes = new AtomicLong();
    private final AtomicBoolean isSweepDue = new AtomicBoolean();

    /** Not a record, since equal contents must not make two buffers equal. */
    private static final class Idle {
        private final ByteBuffer buffer;
        private final long sinceMs;

        Idle(ByteBuffer buffer, long sinceMs) {
            this.buffer = buffer;
            this.sinceMs = sinceMs;
        }
    }

    /** @param spareBytes the idle buffers of other sizes that may remain when a new buffer is allocated */
    ResponseBuffers(long spareBytes, PeerLoop loop) {
        this.spareBytes = spareBytes;
        this.loop = loop;
    }

    static boolean isKept(int responseBytes) {
        return responseBytes >= BYTES_MIN && responseBytes <= BYTES_MAX;
    }

    /** The bytes of records that the buffer for such a response has room for. For example, 4 MiB for 4.1 MiB. */
    static int roomFor(int responseBytes) {
        int room = Integer.highestOneBit(Math.clamp(responseBytes, BYTES_MIN, 1 << 29));
        return responseBytes <= room + room / 16 ? room : 2 * room;
    }

    /** Returns a buffer whose limit is {@code responseBytes}. The caller need not give it back. */
    ByteBuffer take(int responseBytes) {
        int capacity = roomFor(responseBytes) / 16 * 17;
        for (Idle each : idle) {
            if (each.buffer.capacity() == capacity && remove(each)) {
                return each.buffer.clear().limit(responseBytes);
            }
        }
        for (Iterator<Idle> oldest = idle.descendingIterator(); oldest.hasNext() && idleBytes() > spareBytes; ) {
            drop(oldest.next());
        }
        return DirectMemory.allocate(capacity).limit(responseBytes);
    }

    /** Called at most once for each {@link #take}, when nothing reads the buffer any more. */
    void giveBack(ByteBuffer buffer) {
        idleBytes.addAndGet(buffer.capacity());
        idle.addFirst(new Idle(buffer, loop.steadyMs()));
        sweepLater();
    }

    long idleBytes() {
        return idleBytes.get();
    }

    private boolean remove(Idle one) {
        boolean isRemoved = idle.remove(one);
        if (isRemoved) {
            idleBytes.addAndGet(-one.buffer.capacity());
        }
        return isRemoved;
    }

    private void drop(Idle one) {
        if (remove(one)) {
            uncollectedBytes.addAndGet(one.buffer.capacity());
        }
    }

    private void sweepLater() {
        if (!isSweepDue.get() && isSweepDue.compareAndSet(false, true)) {
            try {
                loop.after(IDLE_MS, this::sweep);
            } catch (RejectedExecutionException ended) {
                // The node stops.
            }
        }
    }

    private void sweep() {
        isSweepDue.set(false);
        long nowMs = loop.steadyMs();
        idle.stream().filter(each -> nowMs - each.sinceMs >= IDLE_MS).forEach(this::drop);
        if (!idle.isEmpty()) {
            sweepLater();
        }
        // A quiet node would not collect the dropped buffers for hours.
        if (uncollectedBytes.get() > spareBytes) {
            uncollectedBytes.set(0);
            DirectMemory.collectIfQuick();
        }
    }
}
