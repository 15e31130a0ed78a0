package io.ottla.bench.schemas;

import io.ottla.bench.startup.Medians;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The values of all rounds. It prints their medians in Markdown, and compares each row with the first. */
final class Table {
    enum Comparison {
        DIFFERENCE,
        RATIO
    }

    private final String title;
    private final Comparison comparison;
    private final Map<String, Map<String, List<Double>>> rows = new LinkedHashMap<>();

    Table(String title, Comparison comparison) {
        this.title = title;
        this.comparison = comparison;
    }

    /** Adds the value of one round. The first row has to have all columns. */
    void add(String row, String column, double value) {
        rows.computeIfAbsent(row, any -> new LinkedHashMap<>())
                .computeIfAbsent(column, any -> new ArrayList<>())
                .add(value);
    }

    @Override
    public String toString() {
        Map<String, List<Double>> first = rows.values().iterator().next();
        StringBuilder text = new StringBuilder("| " + title + " | " + String.join(" | ", first.keySet()) + " |\n")
                .append("|---".repeat(first.size() + 1))
                .append("|\n");
        rows.forEach((row, columns) -> {
            text.append("| ").append(row).append(" |");
            first.forEach((column, base) ->
                    text.append(cell(columns.get(column), base)).append(" |"));
            text.append('\n');
        });
        return text.toString();
    }

    private String cell(List<Double> values, List<Double> base) {
        if (values == null) {
            return "";
        }
        double median = Medians.of(values);
        return switch (comparison) {
            case DIFFERENCE -> String.format(Locale.ROOT, " %.0f (%+.0f)", median, median - Medians.of(base));
            case RATIO -> String.format(Locale.ROOT, " %.1f (%.2f×)", median, median / Medians.of(base));
        };
    }
}
