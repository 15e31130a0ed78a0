package io.ottla.testkit;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Prints each result with its time. At the end, it repeats the failures, and prints the counts as Surefire does. */
final class PrintedResults implements TestExecutionListener {

    private final PrintWriter out;
    private final Map<TestIdentifier, Long> begunNanos = new ConcurrentHashMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final LongAdder passed = new LongAdder();
    private final LongAdder skipped = new LongAdder();

    PrintedResults(PrintWriter out) {
        this.out = out;
    }

    boolean hasFailures() {
        return !failures.isEmpty();
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        begunNanos.put(test, System.nanoTime());
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skipped.increment();
        out.printf("== skipped %s %s%n", nameOf(test), reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        double seconds = (System.nanoTime() - begunNanos.remove(test)) / 1e9;
        String line = String.format(Locale.ROOT, "%s %.1f s %s%n", nameOf(test), seconds, test.getDisplayName());
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                passed.add(test.isTest() ? 1 : 0);
                out.printf("== %s %s", test.isTest() ? "passed" : "ended", line);
            }
            case ABORTED ->
                executionSkipped(
                        test, result.getThrowable().map(Throwable::getMessage).orElse(""));
            case FAILED -> {
                failures.add("failed: " + line);
                out.printf("== failed %s", line);
                result.getThrowable().ifPresent(cause -> cause.printStackTrace(out));
            }
        }
    }

    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        out.println(entry.getKeyValuePairs());
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        out.printf(
                Locale.ROOT,
                "%sTests run: %d, Failures: %d, Errors: 0, Skipped: %d%n",
                String.join("", failures),
                passed.sum() + failures.size() + skipped.sum(),
                failures.size(),
                skipped.sum());
    }

    private static String nameOf(TestIdentifier test) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return method.getClassName() + "#" + method.getMethodName();
        }
        return source instanceof ClassSource type ? type.getClassName() : test.getUniqueId();
    }
}
