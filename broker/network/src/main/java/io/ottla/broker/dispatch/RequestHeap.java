package io.ottla.broker.dispatch;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the heap that all large requests take together. Called from any thread.
 *
 * <p>An element of a request, such as a partition, may take only a few bytes in a frame. But it becomes several objects
 * on the heap. {@link ElementCost} says how many bytes these objects take. Without the limit, a frame of a few
 * megabytes could fill the heap.
 */
final class RequestHeap {
    /** One third of the heap is for requests. The rest is for partitions, groups, metadata and garbage. */
    private static final int SHARE_OF_HEAP = 3;

    private static final int UNIT_BYTES = 1024;
    /** Smaller requests are not counted. {@link io.ottla.broker.net.InFlightLimits} already limits them. */
    private static final int COUNTED_BYTES = 64 * UNIT_BYTES;

    private static final long PATIENCE_S = 10;

    private final long bytesMax;
    private final Semaphore freeUnits;

    /** @param heapBytes the largest size of the heap */
    RequestHeap(long heapBytes) {
        this.bytesMax = heapBytes / SHARE_OF_HEAP;
        this.freeUnits = new Semaphore(units(bytesMax), true);
    }

    /** The largest amount that a single request may take. */
    long bytesMax() {
        return bytesMax;
    }

    /** Names the limit and the way to raise it, for the log. */
    String describeLimit() {
        return "requests may take " + (bytesMax >> 20)
                + " MiB, a third of the heap; send smaller requests, or raise OTTLA_HEAP";
    }

    /** True if a request that takes {@code bytes} is counted, and so needs {@link #take} or {@link #await}. */
    boolean counts(long bytes) {
        return bytes >= COUNTED_BYTES;
    }

    /** Takes {@code bytes} if so many are free. Otherwise returns false. */
    boolean take(long bytes) {
        return freeUnits.tryAcquire(units(bytes));
    }

    /** Waits until {@code bytes} are free and takes them. Returns false when that takes longer than 10 seconds. */
    boolean await(long bytes) {
        try {
            return freeUnits.tryAcquire(units(bytes), PATIENCE_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void giveBack(long bytes) {
        freeUnits.release(units(bytes));
    }

    private static int units(long bytes) {
        return (int) Math.min(Integer.MAX_VALUE, bytes / UNIT_BYTES);
    }
}
