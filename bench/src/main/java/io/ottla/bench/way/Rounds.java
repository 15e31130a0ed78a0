package io.ottla.bench.way;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The figures of all rounds, by name. For use by one thread. */
final class Rounds {
    private final Map<String, List<Double>> figures = new LinkedHashMap<>();

    void add(String name, double value) {
        figures.computeIfAbsent(name, any -> new ArrayList<>()).add(value);
    }

    /** A table of the medians. The spread is half the distance between the extremes, as a share of the median. */
    String table() {
        StringBuilder table = new StringBuilder("| for a record | median | lowest | highest | spread |\n");
        table.append("|---|---|---|---|---|\n");
        figures.forEach((name, values) -> {
            List<Double> sorted = values.stream().sorted().toList();
            double median = (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
            double spread = median == 0 ? 0 : (sorted.getLast() - sorted.getFirst()) / 2 / median;
            table.append(String.format(
                    Locale.ROOT,
                    "| %s | %.2f | %.2f | %.2f | ±%.1f %% |\n",
                    name,
                    median,
                    sorted.getFirst(),
                    sorted.getLast(),
                    100 * spread));
        });
        return table.toString();
    }
}
