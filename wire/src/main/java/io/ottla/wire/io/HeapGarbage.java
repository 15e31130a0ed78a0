package io.ottla.wire.io;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps a small heap from filling up with garbage during a bulk copy, a compaction or a flood. Any thread may use this class.
 *
 * <p>The objects for the batches of a large response outlive a small young generation. The serial collector of Java 25
 * then grows the old generation to its limit before it collects it, and all of that is resident.
 */
public final class HeapGarbage {
    /** The largest heap that the launcher gives the serial collector. */
    private static final long SMALL_HEAP_BYTES = 768L << 20;

    private static final long GROWTH_BYTES = 64L << 20;
    /** The heap's size at the first call, or after the last collection by this class. */
    private static final AtomicLong SETTLED_BYTES =
            new AtomicLong(Runtime.getRuntime().totalMemory());

    private HeapGarbage() {}

    /** Collects the heap if it has grown much. A heap of a fixed size never does. */
    public static void collectIfGrown() {
        collectIfGrownBy(GROWTH_BYTES);
    }

    public static void collectIfGrownBy(long growthBytes) {
        Runtime jvm = Runtime.getRuntime();
        long settledBytes = SETTLED_BYTES.get();
        if (jvm.maxMemory() <= SMALL_HEAP_BYTES
                && jvm.totalMemory() - settledBytes > growthBytes
                && SETTLED_BYTES.compareAndSet(settledBytes, Long.MAX_VALUE)) {
            System.gc();
            SETTLED_BYTES.set(jvm.totalMemory());
        }
    }
}
