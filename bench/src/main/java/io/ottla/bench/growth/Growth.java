package io.ottla.bench.growth;

import io.ottla.bench.proc.ProcessClock;
import io.ottla.compat.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times each case at both sizes in turn, and keeps the least CPU time of several rounds. */
@Command(name = "bench/growth", mixinStandardHelpOptions = true)
public final class Growth implements Callable<Integer> {
    private static final int FACTOR = 10;
    private static final double RATIO_MAX = 15;

    /** A shorter time is mostly that of idle threads, and counts as this one in a ratio. */
    private static final double MS_MIN = 2;

    /** A case gets further rounds while it has taken less than this, or while its ratio is too high. */
    private static final Duration ENOUGH = Duration.ofMillis(600);

    private static final int ROUNDS_MAX = 5;

    private static final int LOOK_MS = 20;
    private static final int LOOKS_MAX = 500;

    @Option(names = "--cases", description = "only the cases whose names contain a match of this regular expression")
    private Pattern chosen = Pattern.compile("");

    @Option(names = "--size", description = "multiplies both sizes; ${DEFAULT-VALUE} by default")
    private int size = 1;

    private Growth() {}

    private record Cost(double nodeMs, double commandMs) {
        static final Cost UNKNOWN = new Cost(Double.MAX_VALUE, Double.MAX_VALUE);

        Cost least(Cost other) {
            return new Cost(Math.min(nodeMs, other.nodeMs), Math.min(commandMs, other.commandMs));
        }

        /** The side that grows more counts, so that the other cannot hide it. */
        double ratioTo(Cost usual) {
            return Math.max(nodeMs / Math.max(usual.nodeMs, MS_MIN), commandMs / Math.max(usual.commandMs, MS_MIN));
        }
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Growth()).execute(arguments));
    }

    /**
     * The console goes on asking its node for ten seconds, so the cases without a node follow it. The copies come last,
     * since mirrors and tiered topics keep their nodes busy for good.
     */
    private static List<Case> cases() {
        return Stream.of(CommandCases.all(), RouteCases.all(), FileCases.all(), CopyCases.all())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the routes and commands that have neither a case nor a reason for having none. */
    static Set<String> uncovered(Shell shell) throws IOException {
        Set<String> subjects = Offer.subjects(shell);
        cases().forEach(each -> subjects.remove(each.subject()));
        subjects.removeAll(Untimed.REASONS.keySet());
        return subjects;
    }

    @Override
    public Integer call() throws IOException {
        Path folder = Files.createTempDirectory("ottla-growth");
        List<String> faults = new ArrayList<>();
        try (Shell shell = new Shell(folder);
                Site usual = new Site(folder.resolve("usual"), size, shell);
                Site large = new Site(folder.resolve("large"), size * FACTOR, shell)) {
            uncovered(shell).forEach(subject -> faults.add(subject + " has no case, and no reason in Untimed"));
            System.out.printf(
                    "%-52s %19s %19s%n%-52s %9s %9s %9s %9s %6s%n",
                    "CPU time, ms", "nodes", "command", "", "usual", "tenfold", "usual", "tenfold", "ratio");
            for (Case each : cases()) {
                try {
                    if (chosen.matcher(each.name()).find() && compare(each, usual, large) > RATIO_MAX) {
                        faults.add(each.name() + " grows too fast");
                    }
                } catch (Exception e) {
                    System.out.println(each.name() + ": " + e);
                    faults.add(each.name() + " has failed");
                }
            }
        } finally {
            TemporaryFolder.delete(folder);
        }
        Untimed.REASONS.forEach((subject, reason) -> {
            if (chosen.matcher(subject).find()) {
                System.out.printf("%-20s %s%n", subject, reason);
            }
        });
        faults.forEach(fault -> System.out.println("FAULT: " + fault));
        return faults.isEmpty() ? 0 : 1;
    }

    /** Prints the case's row, and returns its ratio. */
    private static double compare(Case timed, Site usualSite, Site largeSite) throws Exception {
        Cost usual = Cost.UNKNOWN;
        Cost large = Cost.UNKNOWN;
        long endNanos = System.nanoTime() + ENOUGH.toNanos();
        int rounds = 0;
        do {
            // Code that runs for the first time is slow. At the usual size, that would lower the ratio.
            large = large.least(costOf(timed, largeSite));
            usual = usual.least(costOf(timed, usualSite));
            rounds++;
        } while (rounds < ROUNDS_MAX && (System.nanoTime() < endNanos || large.ratioTo(usual) > RATIO_MAX));
        System.out.printf(
                Locale.ROOT,
                "%-52s %9.1f %9.1f %9.1f %9.1f %6.1f%n",
                timed.name(),
                usual.nodeMs,
                large.nodeMs,
                usual.commandMs,
                large.commandMs,
                large.ratioTo(usual));
        return large.ratioTo(usual);
    }

    private static Cost costOf(Case timed, Site site) throws Exception {
        Case.Job job = timed.setup().at(site);
        List<Long> nodes = job instanceof Case.Offline ? List.of() : site.pids();
        List<Long> commands = site.shell().pids();
        double nodeMs = cpuMsAtRest(nodes);
        double commandMs = cpuMs(commands);
        job.run();
        return new Cost(cpuMsAtRest(nodes) - nodeMs, cpuMs(commands) - commandMs);
    }

    /** Waits for the work that nodes do after their response, such as removing the offsets of a deleted topic. */
    private static double cpuMsAtRest(List<Long> nodes) throws InterruptedException {
        double nowMs = cpuMs(nodes);
        for (int looks = 0; looks < LOOKS_MAX; looks++) {
            double beforeMs = nowMs;
            Thread.sleep(LOOK_MS);
            nowMs = cpuMs(nodes);
            if (nowMs - beforeMs < LOOK_MS / 10.0) {
                break;
            }
        }
        return nowMs;
    }

    private static double cpuMs(List<Long> pids) {
        return pids.stream().mapToLong(ProcessClock::nanosWithoutCompilers).sum() / 1e6;
    }
}
