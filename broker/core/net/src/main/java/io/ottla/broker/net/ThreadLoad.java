package io.ottla.broker.net;

import java.lang.management.ManagementFactory;

/** Measures the part of a core that one thread uses. Another thread reads it. */
final class ThreadLoad {
    private volatile Thread thread;
    private long cpuNs = -1;
    private long takenNs;

    /** Called on the thread that is measured. */
    void begin() {
        thread = Thread.currentThread();
    }

    /** Returns the load since the last call; 0 at the first one, and where Java does not measure it. */
    double take() {
        if (thread == null) {
            return 0;
        }
        long nowCpuNs = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
        long nowNs = System.nanoTime();
        double load = cpuNs < 0 || nowCpuNs < 0 ? 0 : (double) (nowCpuNs - cpuNs) / (nowNs - takenNs);
        cpuNs = nowCpuNs;
        takenNs = nowNs;
        return load;
    }
}
