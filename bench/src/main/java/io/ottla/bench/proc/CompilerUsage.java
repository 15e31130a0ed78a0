package io.ottla.bench.proc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The CPU time of a JVM's just-in-time compilers. A broker that has just started spends much CPU time on compilation.
 * Measurements subtract that time, or begin later.
 */
public final class CompilerUsage {
    /** The names of the JVM's compiler threads, which Linux shortens to 15 letters. */
    private static final List<String> NAMES = List.of("C1 CompilerThre", "C2 CompilerThre");

    private CompilerUsage() {}

    /** The CPU time of the compiler threads of process {@code pid} so far, without threads that have ended. */
    public static long cpuMs(long pid) {
        return compilers(pid).stream()
                .map(thread -> read(thread, "stat"))
                .flatMap(Optional::stream)
                .mapToLong(ProcessUsage::cpuMs)
                .sum();
    }

    /** The CPU time of process {@code pid} so far, without that of its compiler threads. */
    public static long cpuMsOfOthers(long pid) {
        return ProcessUsage.of(pid).cpuMs() - cpuMs(pid);
    }

    /** The CPU time of the compiler threads of all these processes together. */
    public static long cpuMs(List<Long> pids) {
        return pids.stream().mapToLong(CompilerUsage::cpuMs).sum();
    }

    /**
     * Gives the compilers a high priority, or the usual one again. Among many busy threads, they otherwise need more
     * than twice as long. Has no effect for a user who may not raise priorities.
     */
    public static void prefer(List<Long> pids, boolean isPreferred) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("renice", "--priority", isPreferred ? "-10" : "0", "-p"));
        pids.forEach(pid -> compilers(pid)
                .forEach(thread -> command.add(thread.getFileName().toString())));
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    private static List<Path> compilers(long pid) {
        return threads(pid).stream().filter(CompilerUsage::isCompiler).toList();
    }

    static boolean isCompiler(Path thread) {
        return NAMES.contains(read(thread, "comm").orElse(""));
    }

    static List<Path> threads(long pid) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the threads of process " + pid, e);
        }
    }

    /** Empty if the thread has just ended. */
    static Optional<String> read(Path thread, String file) {
        try {
            return Optional.of(Files.readString(thread.resolve(file)).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
