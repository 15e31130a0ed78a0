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
 * class starts it earlier in two cases: if the container has no room for so much, and if {@code -XX:+DisableExplicitGC}
 * keeps Java from it. Java's limit stays as it is, so a rare huge batch can use the room of a heap that is not full.
 */
public final class DirectMemory {
    /** The system property with the bytes that the process may use. The program takes them from the control group. */
    public static final String PROCESS_LIMIT = "ottla.memory.limit";

    /** The JVM's code, threads and tables. */
    private static final long JVM_BYTES = 192L << 20;

    /** Nodes that allocate less never load Java's management classes for this. */
    private static final long UNCHECKED_BYTES = 16L << 20;

    private static final AtomicLong BYTES_SINCE_COLLECTION = new AtomicLong();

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
            Collector.IF_NEEDED.ifPresent(collector -> collector.makeRoomFor(size));
        }
        return ByteBuffer.allocateDirect(size);
    }

    /** Collects garbage when direct memory exceeds {@code maxBytes}. */
    private record Collector(BufferPoolMXBean pool, long maxBytes, boolean isExplicitGcOff) {
        static final Optional<Collector> IF_NEEDED = ifNeeded();

        private static Optional<Collector> ifNeeded() {
            boolean isOff = option("DisableExplicitGC").equals(Optional.of("true"));
            long limitOfJava = option("MaxDirectMemorySize")
                    .map(Long::parseLong)
                    .filter(bytes -> bytes > 0)
                    .orElse(Runtime.getRuntime().maxMemory());
            // Without Java's own collection, half must stay free for the buffers of the network.
            long maxBytes = Math.min(budgetBytes(limitOfJava), isOff ? limitOfJava / 2 : limitOfJava);
            return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                    .filter(pool -> maxBytes < limitOfJava && pool.getName().equals("direct"))
                    .findFirst()
                    .map(pool -> new Collector(pool, maxBytes, isOff));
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
            // Buffers in use may fill the memory. The least distance keeps them from causing a collection each time.
            if (sinceBytes > maxBytes / 4
                    && pool.getMemoryUsed() + size > maxBytes
                    && BYTES_SINCE_COLLECTION.compareAndSet(sinceBytes, size)) {
                collect();
            }
        }

        private void collect() {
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
