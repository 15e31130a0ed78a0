package io.ottla.compat.report;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Prints the slowest test classes of a build, and its skipped tests. Fails if a test was skipped that {@value
 * #ALLOWED_SKIPS} does not list. The arguments are the root of the source tree, and the time at which the build began.
 */
public final class ReportMain {
    static final String ALLOWED_SKIPS = "compat-tests/report/allowed-skips.txt";

    private static final int SLOWEST = 20;

    /** Reaches the reports of the deepest module. */
    private static final int DEPTH_MAX = 6;

    private ReportMain() {}

    public static void main(String[] args) throws IOException {
        System.exit(report(Path.of(args[0]), Instant.parse(args[1]), System.out) ? 0 : 1);
    }

    /** Returns true if all skipped tests are listed. */
    static boolean report(Path root, Instant begun, PrintStream out) throws IOException {
        List<ClassReport> classes = reportsSince(root, begun);
        out.println("The slowest of " + classes.size() + " test classes:");
        classes.stream()
                .sorted(Comparator.comparingDouble(ClassReport::seconds).reversed())
                .limit(SLOWEST)
                .forEach(one -> out.printf(Locale.ROOT, "%8.1f s  %s%n", one.seconds(), one.name()));

        Set<String> allowed = allowedSkips(root.resolve(ALLOWED_SKIPS));
        boolean areAllListed = true;
        for (ClassReport.Skip skip :
                classes.stream().flatMap(one -> one.skips().stream()).distinct().toList()) {
            boolean isListed = allowed.contains(skip.className()) || allowed.contains(skip.toString());
            out.println(
                    isListed
                            ? "skipped: " + skip
                            : "error: " + skip + " was skipped, and " + ALLOWED_SKIPS + " does not list it");
            areAllListed &= isListed;
        }
        return areAllListed;
    }

    private static List<ClassReport> reportsSince(Path root, Instant begun) throws IOException {
        List<ClassReport> reports = new ArrayList<>();
        try (Stream<Path> files = Files.find(
                root,
                DEPTH_MAX,
                (file, facts) ->
                        isReport(file) && !facts.lastModifiedTime().toInstant().isBefore(begun))) {
            for (Path file : files.sorted().toList()) {
                reports.add(ClassReport.read(file));
            }
        }
        return reports;
    }

    private static boolean isReport(Path file) {
        return file.toString().endsWith(".xml") && file.getParent().endsWith("surefire-reports");
    }

    /** Reads lines of the form {@code class: reason} or {@code class#method: reason}. */
    private static Set<String> allowedSkips(Path file) throws IOException {
        Set<String> tests = new HashSet<>();
        for (String line : Files.readAllLines(file)) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] parts = line.split(":", 2);
            if (parts.length < 2 || parts[1].isBlank()) {
                throw new IOException(file + " gives no reason for " + line);
            }
            tests.add(parts[0].strip());
        }
        return tests;
    }
}
