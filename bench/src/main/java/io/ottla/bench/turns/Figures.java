package io.ottla.bench.turns;

import io.ottla.compat.process.TargetKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The results of a benchmark. Each result has a name, and belongs to Ottla or to Kafka. Each turn measures one broker,
 * and adds its results. For use by one thread.
 */
public final class Figures {
    private final Map<String, Map<TargetKind, List<Double>>> values = new LinkedHashMap<>();

    public void add(String name, TargetKind kind, double value) {
        values.computeIfAbsent(name, n -> new EnumMap<>(TargetKind.class))
                .computeIfAbsent(kind, k -> new ArrayList<>())
                .add(value);
    }

    /** Adds how much CPU time the host withheld while {@code name} was measured: 0 for none, 1 for all. */
    public void addWithheld(String name, TargetKind kind, double share) {
        add(name + ", withheld by the host, %", kind, share * 100);
    }

    public double medianOf(String name, TargetKind kind) {
        return median(values.get(name).get(kind));
    }

    /** A table of the medians, with the ratio of Ottla to Kafka. A cell without values is empty. */
    public String table() {
        StringBuilder table = new StringBuilder("| measure | Ottla | Kafka | ratio |\n|---|---|---|---|\n");
        values.forEach((name, byKind) -> {
            double ottla = median(byKind.getOrDefault(TargetKind.OTTLA, List.of()));
            double reference = median(byKind.getOrDefault(TargetKind.REFERENCE, List.of()));
            table.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %s |%n",
                    name,
                    cell("%.3f", ottla),
                    cell("%.3f", reference),
                    cell("%.2f", ottla / reference)));
        });
        return table.toString();
    }

    private static String cell(String format, double value) {
        return Double.isNaN(value) ? "" : String.format(Locale.ROOT, format, value);
    }

    /** The median, or the mean of the two middle values. NaN without values. */
    static double median(List<Double> values) {
        if (values.isEmpty()) {
            return Double.NaN;
        }
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }
}
