package io.ottla.bench.compare;

import java.util.ArrayList;
import java.util.List;

/** Lists what limits the meaning of a run's figures, as Markdown: its notes, and the cases with busy JIT compilers. */
final class Conditions {
    private Conditions() {}

    static String of(List<Family> families, Results results) {
        List<String> lines = new ArrayList<>(results.notes());
        for (Role role : Role.values()) {
            List<String> busy = families.stream()
                    .flatMap(family -> family.cases().stream())
                    .map(Case::name)
                    .filter(name -> wereBusy(results.all(name, role, Measure.COMPILER_CORES)))
                    .toList();
            if (!busy.isEmpty()) {
                lines.add(role.title() + "'s compilers were NOT quiet in: " + String.join("; ", busy) + ".");
            }
        }
        return lines.isEmpty() ? "" : "\n### Conditions\n\n- " + String.join("\n- ", lines) + "\n";
    }

    private static boolean wereBusy(List<Double> cores) {
        return !cores.isEmpty() && Results.median(cores) > WarmUps.QUIET_CORES;
    }
}
