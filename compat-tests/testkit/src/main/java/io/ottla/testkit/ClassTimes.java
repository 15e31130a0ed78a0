package io.ottla.testkit;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Measures each test class, so that {@code .ci/run} can print the slowest. JUnit loads this listener by itself. The
 * listener does nothing unless the environment variable {@code TEST_TIMES_FILE} names a file, and needs Linux.
 *
 * <p>The file gets a line for each class, with its wall time and its CPU time in seconds, such as {@code
 * io.ottla.storage.log.RetentionTest 0.41 0.38}. The CPU time includes the processes that the class has started.
 */
public final class ClassTimes implements TestExecutionListener {
    /** The unit of times in {@code /proc}, which is the same on each Linux. */
    private static final double TICKS_A_SECOND = 100;

    private final String file = System.getenv("TEST_TIMES_FILE");
    private final Map<String, Clocks> starts = new ConcurrentHashMap<>();

    private record Clocks(long wallNanos, long cpuTicks) {
        static Clocks now() {
            ProcessHandle self = ProcessHandle.current();
            Stream<ProcessHandle> processes = Stream.concat(Stream.of(self), self.descendants());
            return new Clocks(
                    System.nanoTime(),
                    processes.mapToLong(ClassTimes::cpuTicksOf).sum());
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        measuredClass(test).ifPresent(name -> starts.put(name, Clocks.now()));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        measuredClass(test).ifPresent(name -> append(name, starts.remove(name), Clocks.now()));
    }

    /** A nested class counts as a part of its outer class. */
    private Optional<String> measuredClass(TestIdentifier test) {
        if (file != null && test.getSource().orElse(null) instanceof ClassSource source) {
            // Each run of a parameterized class has that class as its source too, and lies a level deeper.
            boolean isOutermost = test.getUniqueIdObject().getSegments().size() == 2;
            return Optional.of(source.getClassName()).filter(name -> isOutermost && !name.contains("$"));
        }
        return Optional.empty();
    }

    private void append(String className, Clocks start, Clocks end) {
        double wallSeconds = (end.wallNanos() - start.wallNanos()) / 1e9;
        double cpuSeconds = Math.max(0, end.cpuTicks() - start.cpuTicks()) / TICKS_A_SECOND;
        String line = String.format(Locale.ROOT, "%s %.2f %.2f\n", className, wallSeconds, cpuSeconds);
        try {
            Files.writeString(Path.of(file), line, CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the user and system time of a process and of its ended children, or 0 if the process has just ended. */
    private static long cpuTicksOf(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            // The name of the program stands in parentheses, and may have spaces. Field 3 follows it.
            Stream<String> fromFieldThree =
                    Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
            return fromFieldThree.skip(11).limit(4).mapToLong(Long::parseLong).sum();
        } catch (IOException e) {
            return 0;
        }
    }
}
