package io.ottla.testkit;

import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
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
    private final Map<TestIdentifier, Long> begunNanos = new HashMap<>();
    private final StringBuilder failures = new StringBuilder();
    private int passed;
    private int failed;
    private int skipped;

    PrintedResults(PrintWriter out) {
        this.out = out;
    }

    synchronized boolean hasFailures() {
        return failed > 0;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        begunNanos.put(test, System.nanoTime());
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
        out.printf("== skipped %s %s%n", nameOf(test), reason);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        double seconds = (System.nanoTime() - begunNanos.remove(test)) / 1e9;
        String line = String.format(Locale.ROOT, "%s %.1f s %s%n", nameOf(test), seconds, test.getDisplayName());
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                passed += test.isTest() ? 1 : 0;
                out.printf("== %s %s", test.isTest() ? "passed" : "ended", line);
            }
            case ABORTED ->
                executionSkipped(
                        test, result.getThrowable().map(Throwable::getMessage).orElse(""));
            case FAILED -> {
                failed++;
                failures.append("failed: ").append(line);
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
    public synchronized void testPlanExecutionFinished(TestPlan plan) {
        out.printf(
                Locale.ROOT,
                "%sTests run: %d, Failures: %d, Errors: 0, Skipped: %d%n",
                failures,
                passed + failed + skipped,
                failed,
                skipped);
    }

    private static String nameOf(TestIdentifier test) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return method.getClassName() + "#" + method.getMethodName();
        }
        return source instanceof ClassSource type ? type.getClassName() : test.getUniqueId();
    }
}
