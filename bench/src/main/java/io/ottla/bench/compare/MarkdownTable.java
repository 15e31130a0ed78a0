package io.ottla.bench.compare;

import io.ottla.bench.limit.Limits;
import java.util.List;
import java.util.Optional;

/**
 * The values that a {@link Comparison} has measured, as Markdown. Each family of cases has a table with the ratios to
 * Kafka, and one with the ratios to the former installation if that took part. A table has a row for each measure that
 * a case shows.
 */
final class MarkdownTable {
    private final Results results;
    private final Optional<Limits> limits;
    private final StringBuilder text = new StringBuilder();

    private MarkdownTable(Results results, Optional<Limits> limits) {
        this.results = results;
        this.limits = limits;
    }

    static String of(List<Family> families, Results results, Optional<Limits> limits) {
        MarkdownTable table = new MarkdownTable(results, limits);
        for (Family family : families) {
            table.append(family.name(), family, Role.REFERENCE);
            table.append(family.name() + ": beside the former installation", family, Role.FORMER);
        }
        return table.text.toString();
    }

    private void append(String heading, Family family, Role rival) {
        List<List<String>> lines = family.cases().stream()
                .flatMap(oneCase -> oneCase.rows().stream().flatMap(row -> cells(oneCase.name(), row, rival).stream()))
                .toList();
        if (lines.isEmpty()) {
            return;
        }
        text.append("\n### ").append(heading).append("\n\n");
        text.append("| case | measure | " + rival.title() + " | Ottla | limit | ratio (lowest – highest) | goal | |\n");
        text.append("|---|---|---:|---:|---:|---|---|---|\n");
        lines.forEach(cells -> text.append("| " + String.join(" | ", cells) + " |\n"));
    }

    /** The first table has all values of Ottla, also those without a ratio. */
    private Optional<List<String>> cells(String name, Row row, Role rival) {
        return results.ratios(name, row.measure(), rival)
                .map(ratios -> compared(name, row, rival, ratios))
                .or(() -> rival == Role.REFERENCE ? alone(name, row) : Optional.empty());
    }

    private List<String> compared(String name, Row row, Role rival, Results.Ratios ratios) {
        Measure measure = row.measure();
        return List.of(
                name,
                measure.label(),
                Ratio.value(ratios.rival()),
                Ratio.value(ratios.ottla()),
                limit(row),
                "**%s** (%s – %s)"
                        .formatted(
                                Ratio.text(ratios.median()), Ratio.text(ratios.lowest()), Ratio.text(ratios.highest())),
                row.goal(rival)
                        .map(goal -> (measure.moreIsBetter() ? "≥ " : "≤ ") + Ratio.text(goal))
                        .orElse(""),
                row.goal(rival)
                        .map(goal -> verdict(measure, goal, ratios.median()))
                        .orElse(""));
    }

    private Optional<List<String>> alone(String name, Row row) {
        List<Double> values = results.all(name, Role.OTTLA, row.measure());
        if (values.isEmpty()) {
            return Optional.empty();
        }
        String value = Ratio.value(Results.median(values));
        return Optional.of(List.of(name, row.measure().label(), "not measured", value, limit(row), "", "", ""));
    }

    private String limit(Row row) {
        return row.work()
                .flatMap(work -> limits.map(work::limit))
                .map(Ratio::value)
                .orElse("");
    }

    private static String verdict(Measure measure, double goal, double ratio) {
        double missedBy = Ratio.advantage(measure, goal) / Ratio.advantage(measure, ratio);
        return missedBy <= 1 ? "reached" : "missed by ×" + Ratio.value(missedBy);
    }
}
