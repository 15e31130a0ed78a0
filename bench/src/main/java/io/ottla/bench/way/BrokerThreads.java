package io.ottla.bench.way;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the brokers' threads in this process have used up to one moment. The clients, the JIT compilers and the garbage
 * collector have other threads, and do not count.
 */
final class BrokerThreads {
    private static final String NAME_PREFIX = "ottla-";
    private static final Path TASKS = Path.of("/proc/self/task");

    /** The counters by the id of their thread: Java's id or the kernel's, depending on who counts. */
    private final Map<Cost, Map<Long, Double>> counters = new EnumMap<>(Cost.class);

    enum Cost {
        CPU("CPU time, µs"),
        ALLOCATED("allocated bytes"),
        READS("reads of files and sockets"),
        WRITES("writes to files and sockets"),
        WAKE_UPS("wake-ups");

        private final String title;

        Cost(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }

    private BrokerThreads() {}

    static BrokerThreads now() throws IOException {
        BrokerThreads threads = new BrokerThreads();
        threads.askJvm();
        if (Files.isDirectory(TASKS)) {
            try (DirectoryStream<Path> tasks = Files.newDirectoryStream(TASKS)) {
                tasks.forEach(threads::askKernel);
            }
        }
        return threads;
    }

    /** What the threads that live now have used since {@code before}. */
    double since(BrokerThreads before, Cost cost) {
        Map<Long, Double> earlier = before.counters.getOrDefault(cost, Map.of());
        return counters.getOrDefault(cost, Map.of()).entrySet().stream()
                .mapToDouble(thread -> thread.getValue() - earlier.getOrDefault(thread.getKey(), 0.0))
                .sum();
    }

    private void askJvm() {
        ThreadMXBean jvm = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (ThreadInfo thread : jvm.getThreadInfo(jvm.getAllThreadIds())) {
            if (thread != null && thread.getThreadName().startsWith(NAME_PREFIX)) {
                long id = thread.getThreadId();
                note(Cost.CPU, id, jvm.getThreadCpuTime(id) / 1e3);
                note(Cost.ALLOCATED, id, (double) jvm.getThreadAllocatedBytes(id));
            }
        }
    }

    private void askKernel(Path task) {
        try {
            if (Files.readString(task.resolve("comm")).startsWith(NAME_PREFIX)) {
                long id = Long.parseLong(task.getFileName().toString());
                List<String> calls = Files.readAllLines(task.resolve("io"));
                note(Cost.READS, id, field(calls, "syscr:"));
                note(Cost.WRITES, id, field(calls, "syscw:"));
                note(Cost.WAKE_UPS, id, field(Files.readAllLines(task.resolve("status")), "voluntary_ctxt_switches:"));
            }
        } catch (IOException ended) {
            // The thread has ended since the folder was listed.
        }
    }

    private static double field(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .sum();
    }

    /** Leaves out a negative value, which stands for a thread that has just ended. */
    private void note(Cost cost, long threadId, double value) {
        if (value >= 0) {
            counters.computeIfAbsent(cost, any -> new HashMap<>()).put(threadId, value);
        }
    }
}
