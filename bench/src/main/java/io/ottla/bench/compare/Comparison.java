package io.ottla.bench.compare;

import io.ottla.bench.limit.Limits;
import io.ottla.bench.proc.CpuTime;
import io.ottla.bench.proc.FullMemory;
import io.ottla.bench.startup.Preparation;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs benchmark cases on Kafka and on Ottla in turn. A {@link Family} has the cases that are measured together. The
 * results are written after each family. An instance serves one run, on one thread.
 */
final class Comparison {

    private final List<Family> families;
    private final Scale scale;
    private final Path parent;
    private final Path target;
    private final PrintStream out;
    private final Results results = new Results();
    private final long startNanos = System.nanoTime();
    private final String startedAt = LocalDateTime.now(ZoneId.systemDefault())
            .truncatedTo(ChronoUnit.MINUTES)
            .toString()
            .replace('T', ' ');
    private Limits limits;

    /**
     * @param parent the folder for the brokers' data
     * @param target the folder for the results
     */
    Comparison(List<Family> families, Scale scale, Path parent, Path target, PrintStream out) {
        this.families = families;
        this.scale = scale;
        this.parent = parent;
        this.target = target;
        this.out = out;
    }

    void run() throws IOException, InterruptedException {
        Preparation.run();
        try (FullMemory memory = new FullMemory(parent)) {
            limits = Limits.measure(parent, memory);
            out.println(limits);
            takeAll(memory);
        }
        out.println(table());
        out.println("results written to " + target);
    }

    private void takeAll(FullMemory memory) throws IOException, InterruptedException {
        for (Family family : families) {
            try (Turn reference = new Turn(TargetKind.REFERENCE, scale, results, parent, memory);
                    Turn ottla = new Turn(TargetKind.OTTLA, scale, results, parent, memory)) {
                takeRounds(family, List.of(reference, ottla));
            }
            write();
        }
    }

    private void takeRounds(Family family, List<Turn> turns) throws IOException, InterruptedException {
        int rounds = Math.min(family.rounds(), scale.rounds());
        for (int round = 1; round <= rounds; round++) {
            for (Turn turn : turns) {
                take(family, turn, round);
                if (round < rounds) {
                    turn.endRound();
                } else {
                    turn.close();
                }
            }
        }
    }

    private void take(Family family, Turn turn, int round) throws InterruptedException, IOException {
        TargetKind kind = turn.kind();
        out.printf(
                Locale.ROOT,
                "%n[%s] %s: %s, round %d (load %.1f)%n",
                elapsed(),
                family.name(),
                kind.name().toLowerCase(Locale.ROOT),
                round,
                Machine.load());
        for (Case oneCase : family.cases()) {
            if (!oneCase.isFor(kind)) {
                out.println("  " + oneCase.name() + ": "
                        + oneCase.step().withoutReference().orElseThrow());
                continue;
            }
            try {
                CpuTime before = CpuTime.now();
                Map<Measure, Double> values = oneCase.step().measure(turn);
                results.add(oneCase.name(), kind, round, values);
                double withheld = CpuTime.now().withheldSince(before);
                out.printf(
                        Locale.ROOT,
                        "  %s: %s (%.0f %% of the CPU withheld by the host)%n",
                        oneCase.name(),
                        shown(oneCase, values),
                        withheld * 100);
            } catch (IOException | RuntimeException | AssertionError e) {
                // The other cases go on. The table has no row for a case that failed.
                out.println("  " + oneCase.name() + " FAILED: "
                        + e.toString().lines().findFirst().orElseThrow());
            }
        }
    }

    private static String shown(Case oneCase, Map<Measure, Double> values) {
        return String.join(
                ", ",
                oneCase.rows().stream()
                        .map(Row::measure)
                        .filter(values::containsKey)
                        .map(measure -> measure.label() + " " + Ratio.value(values.get(measure)))
                        .toList());
    }

    private void write() throws IOException {
        Files.createDirectories(target);
        Files.writeString(target.resolve("table.md"), heading() + table());
        Files.writeString(target.resolve("chart.svg"), RatioChart.of(families, results));
        Files.writeString(target.resolve("values.csv"), RawValues.of(families, results));
    }

    private String heading() throws IOException {
        return "Started " + startedAt + ", took " + elapsed() + ". " + Machine.describe() + ". " + limits + "\n";
    }

    private String table() {
        return MarkdownTable.of(families, results, limits);
    }

    private String elapsed() {
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        return "%d:%02d min".formatted(elapsed.toMinutes(), elapsed.toSecondsPart());
    }
}
