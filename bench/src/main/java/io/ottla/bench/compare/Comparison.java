package io.ottla.bench.compare;

import io.ottla.bench.limit.Limits;
import io.ottla.bench.proc.CpuTime;
import io.ottla.bench.proc.FullMemory;
import io.ottla.compat.process.OttlaProcess;
import java.io.Closeable;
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
import java.util.Optional;

/**
 * Runs benchmark cases on each {@link Contestant} in turn. A {@link Family} has the cases that are measured together. The
 * results are written after each round. An instance serves one run, on one thread.
 */
final class Comparison {

    private final List<Family> families;
    private final List<Contestant> contestants;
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
    private Optional<Limits> limits = Optional.empty();

    /**
     * @param contestants in the order of their turns
     * @param parent the folder for the brokers' data
     * @param target the folder for the results
     */
    Comparison(
            List<Family> families,
            List<Contestant> contestants,
            Scale scale,
            Path parent,
            Path target,
            PrintStream out) {
        this.families = families;
        this.contestants = contestants;
        this.scale = scale;
        this.parent = parent;
        this.target = target;
        this.out = out;
    }

    void run() throws IOException, InterruptedException {
        if (!scale.isTrial()) {
            for (Contestant contestant : contestants) {
                contestant.prepare();
            }
        }
        try (FullMemory memory = new FullMemory(parent)) {
            if (showsLimits()) {
                limits = Optional.of(Limits.measure(parent, memory));
                limits.ifPresent(out::println);
            }
            for (Family family : families) {
                List<List<Contestant>> groups = switch (family.order()) {
                    case IN_TURNS -> List.of(contestants);
                    case ALONE -> contestants.stream().map(List::of).toList();
                };
                for (List<Contestant> together : groups) {
                    take(family, together, memory);
                }
            }
        }
        out.println(table());
        out.println("results written to " + target);
    }

    private boolean showsLimits() {
        return !scale.choices().isRough()
                && families.stream()
                        .flatMap(family -> family.cases().stream())
                        .flatMap(one -> one.rows().stream())
                        .anyMatch(row -> row.work().isPresent());
    }

    private void take(Family family, List<Contestant> together, FullMemory memory)
            throws IOException, InterruptedException {
        List<Turn> turns = together.stream()
                .map(contestant -> new Turn(contestant, family, scale, results, parent, memory))
                .toList();
        try {
            for (int stage = 0; stage < family.stages().size(); stage++) {
                takeRounds(family, stage, turns);
            }
        } finally {
            turns.forEach(turn -> cleanUp(turn::close));
        }
    }

    private void takeRounds(Family family, int stage, List<Turn> turns) throws IOException, InterruptedException {
        int rounds = Math.min(family.rounds(), scale.rounds());
        for (int round = 1; round <= rounds; round++) {
            for (Turn turn : turns) {
                takeTurn(family.name(), family.stages().get(stage), turn, round);
                if (round < rounds) {
                    cleanUp(turn::endRound);
                } else if (!family.needsAfter(stage, turn.role())) {
                    cleanUp(turn::close);
                }
            }
            write();
        }
    }

    /** A failure to remove a broker does not end the run. */
    private void cleanUp(Closeable brokers) {
        try {
            brokers.close();
        } catch (IOException | RuntimeException | AssertionError e) {
            out.println("  the removal of brokers FAILED: " + e);
        }
    }

    private void takeTurn(String familyName, List<Case> stage, Turn turn, int round)
            throws InterruptedException, IOException {
        List<Case> cases = stage.stream().filter(one -> one.isFor(turn.role())).toList();
        if (cases.isEmpty()) {
            return;
        }
        out.printf(
                Locale.ROOT,
                "%n[%s] %s: %s, round %d (load %.1f)%n",
                elapsed(),
                familyName,
                turn.role().title(),
                round,
                Machine.load());
        for (Case oneCase : cases) {
            try {
                CpuTime before = CpuTime.now();
                Map<Measure, Double> values = oneCase.step().measure(turn);
                results.add(oneCase.name(), turn.role(), round, values);
                double withheld = CpuTime.now().withheldSince(before);
                out.printf(
                        Locale.ROOT,
                        "  %s: %s (%.0f %% of the CPU withheld by the host)%n",
                        oneCase.name(),
                        shown(oneCase, values),
                        withheld * 100);
            } catch (IOException | RuntimeException | AssertionError e) {
                // The other cases go on. The table leaves out a round that failed.
                String failure = oneCase.name() + " FAILED: "
                        + e.toString().lines().findFirst().orElseThrow();
                out.println("  " + failure);
                results.note(turn.role().title() + ", round " + round + ": " + failure);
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
        return "Started " + startedAt + ", took " + elapsed() + ". " + Machine.describe() + "."
                + " Ottla has ottla.defaults=" + System.getProperty(OttlaProcess.DEFAULTS_PROPERTY) + "."
                + scale.choices()
                        .warmUp()
                        .map(time -> " Warm-up: " + time.toMillis() / 1e3 + " s.")
                        .orElse("")
                + scale.choices()
                        .measured()
                        .map(time -> " A measurement: " + time.toMillis() / 1e3 + " s.")
                        .orElse("") + limits.map(known -> " " + known).orElse("") + "\n";
    }

    private String table() {
        return MarkdownTable.of(families, results, limits)
                + GrowthTable.of(families, results)
                + Conditions.of(families, results);
    }

    private String elapsed() {
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        return "%d:%02d min".formatted(elapsed.toMinutes(), elapsed.toSecondsPart());
    }
}
