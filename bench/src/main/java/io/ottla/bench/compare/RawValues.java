package io.ottla.bench.compare;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** All measured values as CSV, with a line for each case, measure, broker and round. */
final class RawValues {
    private RawValues() {}

    static String of(List<Family> families, Results results) {
        StringBuilder out = new StringBuilder("case,measure,broker,round,value\n");
        for (Family family : families) {
            for (Case oneCase : family.cases()) {
                for (Measure measure : Measure.values()) {
                    for (Role role : Role.values()) {
                        append(out, oneCase.name(), measure, role, results.byRound(oneCase.name(), role, measure));
                    }
                }
            }
        }
        return out.toString();
    }

    private static void append(
            StringBuilder out, String name, Measure measure, Role role, Map<Integer, Double> values) {
        values.forEach((round, value) -> out.append(String.format(
                Locale.ROOT,
                "\"%s\",%s,%s,%d,%.6f%n",
                name,
                measure.name().toLowerCase(Locale.ROOT),
                role.name().toLowerCase(Locale.ROOT),
                round,
                value)));
    }
}
