package io.ottla.wire.io;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Buffers outside the heap that only a garbage collection frees. Any thread may use this class.
 *
 * <p>Java starts that collection when direct memory reaches its limit, which by default is as large as the heap. This
 * class starts it earlier in three cases: if much has piled up beside a small heap, whose collection is quick; if the
 * container has no room for so much; and if {@code -XX:+DisableExplicitGC}
 * keeps Java from it. Java's limit stays as it is, so a rare huge batch can use the room of a heap that is not full.
 */
public final class DirectMemory {
    /** The system property with the bytes that the process may use. The program takes them from the control group. */
    public static final String PROCESS_LIMIT = "ottla.memory.limit";

    /** The JVM's code, threads and tables. */
    private static final long JVM_BYTES = 192L << 20;

    /** Nodes that allocate less never load Java's management classes for this. */
    private static final long UNCHECKED_BYTES = 16L << 20;

    /** Direct memory may grow by this much and the size of the used heap before it causes a collection. */
    private static final long GROWTH_BYTES = 64L << 20;

    private static final long SMALL_HEAP_BYTES = 192L << 20;

    private static final AtomicLong BYTES_SINCE_COLLECTION = new AtomicLong();
    /** The least direct memory that was seen in use since the last collection. */
    private static final AtomicLong LEAST_USED_BYTES = new AtomicLong(Long.MAX_VALUE);

    private DirectMemory() {}

    /** The direct memory to plan with: Java's limit, or less if that and a full heap would not fit the container. */
    public static long budgetBytes(long limitOfJava) {
        Long processBytes = Long.getLong(PROCESS_LIMIT);
        if (processBytes == null) {
            return limitOfJava;
        }
        long roomBytes = processBytes - Runtime.getRuntime().maxMemory() - JVM_BYTES;
        // A heap that may outgrow the container leaves no room, but is mostly unused.
        return Math.min(limitOfJava, Math.max(roomBytes, processBytes / 4));
    }

    public static ByteBuffer allocate(int size) {
        if (BYTES_SINCE_COLLECTION.addAndGet(size) > UNCHECKED_BYTES) {
            Collector.OF_JVM.ifPresent(collector -> collector.makeRoomFor(size));
        }
        return ByteBuffer.allocateDirect(size);
    }

    /** Frees the buffers that are no longer used, unless that collection would stop the node for long. */
    public static void collectIfQuick() {
        Collector.OF_JVM.filter(Collector::isQuick).ifPresent(Collector::collect);
    }

    /** Collects garbage when direct memory exceeds {@code maxBytes}, or has grown much. */
    private record Collector(BufferPoolMXBean pool, long maxBytes, boolean isExplicitGcOff) {
        static final Optional<Collector> OF_JVM = ofJvm();

        private static Optional<Collector> ofJvm() {
            boolean isOff = option("DisableExplicitGC").equals(Optional.of("true"));
            long limitOfJava = option("MaxDirectMemorySize")
                    .map(Long::parseLong)
                    .filter(bytes -> bytes > 0)
                    .orElse(Runtime.getRuntime().maxMemory());
            // Without Java's own collection, half must stay free for the buffers of the network.
            long maxBytes = Math.min(budgetBytes(limitOfJava), isOff ? limitOfJava / 2 : limitOfJava);
            return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                    .filter(pool -> pool.getName().equals("direct"))
                    .findFirst()
                    .map(pool -> new Collector(pool, maxBytes < limitOfJava ? maxBytes : Long.MAX_VALUE, isOff));
        }

        private static Optional<String> option(String name) {
            try {
                return Optional.ofNullable(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
                        .map(jvm -> jvm.getVMOption(name).getValue());
            } catch (IllegalArgumentException | NoClassDefFoundError notHotSpot) {
                return Optional.empty();
            }
        }

        void makeRoomFor(int size) {
            long sinceBytes = BYTES_SINCE_COLLECTION.get();
            long usedBytes = pool.getMemoryUsed();
            long grownBytes = Math.min(sinceBytes, usedBytes - LEAST_USED_BYTES.accumulateAndGet(usedBytes, Math::min));
            long heapBytes = usedHeapBytes();
            // Buffers in use may fill the memory. The least distance keeps them from causing a collection each time.
            boolean isFull = sinceBytes > maxBytes / 4 && usedBytes + size > maxBytes;
            boolean hasPiledUp = heapBytes < SMALL_HEAP_BYTES && grownBytes > GROWTH_BYTES + heapBytes;
            if ((isFull || hasPiledUp) && BYTES_SINCE_COLLECTION.compareAndSet(sinceBytes, size)) {
                collect();
            }
        }

        private static long usedHeapBytes() {
            return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        }

        boolean isQuick() {
            return usedHeapBytes() < SMALL_HEAP_BYTES;
        }

        void collect() {
            LEAST_USED_BYTES.set(Long.MAX_VALUE);
            if (!isExplicitGcOff) {
                System.gc();
                return;
            }
            try {
                // The option does not turn this command off.
                ManagementFactory.getPlatformMBeanServer()
                        .invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcRun", null, null);
            } catch (JMException e) {
                throw new IllegalStateException("cannot free direct memory; remove -XX:+DisableExplicitGC", e);
            }
        }
    }
}
