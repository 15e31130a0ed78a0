package io.ottla.broker.observe.console;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Lets requests with large bodies in a few at a time. Otherwise the port would read a whole burst at once, and refuse
 * what exceeds its memory. This class refuses nothing, so stalled clients can only delay others. Any thread may use it.
 */
final class BodyQueue {
    private static final int SMALL_BYTES = 16 << 10;
    private static final int WAITING_MAX = 200;
    private static final long PATIENCE_S = 5;

    private final int totalBytes;
    private final Semaphore bytes;

    /** Takes half of the port's memory, since the buffer of a body grows by doubling. */
    BodyQueue(long heapBytes) {
        this.totalBytes = (int) Math.min(16 << 20, heapBytes / 32);
        this.bytes = new Semaphore(totalBytes, true);
    }

    /** Waits for room, and returns the number for {@link #leave}. */
    int enter(long announcedBytes) throws InterruptedException {
        if (announcedBytes <= SMALL_BYTES || bytes.getQueueLength() >= WAITING_MAX) {
            return 0;
        }
        int wanted = (int) Math.min(announcedBytes, totalBytes / 2);
        return bytes.tryAcquire(wanted, PATIENCE_S, TimeUnit.SECONDS) ? wanted : 0;
    }

    void leave(int takenBytes) {
        bytes.release(takenBytes);
    }
}
