package io.ottla.bench.compare;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares each broker with itself, as Markdown: the medians of a case, divided by those of its {@link Case#base}. */
final class GrowthTable {
    private GrowthTable() {}

    static String of(List<Family> families, Results results) {
        String lines = families.stream()
                .flatMap(family -> family.cases().stream())
                .filter(one -> one.base().isPresent())
                .flatMap(one -> one.rows().stream().map(row -> line(one, row.measure(), results)))
                .collect(Collectors.joining());
        if (lines.isEmpty()) {
            return "";
        }
        String titles = Stream.of(Role.values()).map(Role::title).collect(Collectors.joining(" | "));
        return "\n### Each broker compared with itself\n\n| case | divided by | measure | " + titles
                + " |\n|---|---|---|" + "---:|".repeat(Role.values().length) + "\n" + lines;
    }

    private static String line(Case one, Measure measure, Results results) {
        String base = one.base().orElseThrow();
        List<String> cells = Stream.of(Role.values())
                .map(role -> quotient(results.all(one.name(), role, measure), results.all(base, role, measure)))
                .toList();
        return cells.stream().allMatch(String::isEmpty)
                ? ""
                : "| " + String.join(" | ", one.name(), base, measure.label(), String.join(" | ", cells)) + " |\n";
    }

    private static String quotient(List<Double> values, List<Double> ofBase) {
        if (values.isEmpty() || ofBase.isEmpty()) {
            return "";
        }
        double quotient = Results.median(values) / Results.median(ofBase);
        return Ratio.exists(quotient) ? String.format(Locale.ROOT, "%.2f", quotient) : "–";
    }
}
