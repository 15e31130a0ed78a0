package io.ottla.bench.proc;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The CPU time of each thread of a JVM at one moment, without the JIT compilers. It serves idle processes, for which the
 * steps of {@link ProcessUsage} are too coarse.
 */
public record ThreadTimes(long atNanos, Map<Path, Long> nanosByThread) {
    public static ThreadTimes of(long pid) {
        Map<Path, Long> times = new HashMap<>();
        for (Path thread : CompilerUsage.threads(pid)) {
            if (!CompilerUsage.isCompiler(thread)) {
                CompilerUsage.read(thread, "schedstat")
                        .ifPresent(line -> times.put(thread, Long.parseLong(line.split(" ", -1)[0])));
            }
        }
        return new ThreadTimes(System.nanoTime(), times);
    }

    /** The cores that were in use. Leaves out the threads that have ended meanwhile. */
    public double coresSince(ThreadTimes from) {
        double nanos = nanosByThread.entrySet().stream()
                .mapToDouble(
                        thread -> (double) (thread.getValue() - from.nanosByThread.getOrDefault(thread.getKey(), 0L)))
                .sum();
        return nanos / (atNanos - from.atNanos);
    }
}
