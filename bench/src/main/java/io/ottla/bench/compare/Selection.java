package io.ottla.bench.compare;

import java.util.List;
import java.util.Locale;

/** Selects the benchmark cases for one run. */
final class Selection {
    private Selection() {}

    /**
     * Selects cases, and drops each family that has no selected case. A {@code BY_NAME} case takes long. Only its own
     * name selects it, not the name of its family.
     *
     * @param quick whether to select only cases of the quick run
     * @param names parts of the names of cases or of their families; empty for all
     */
    static List<Family> of(List<Family> families, boolean quick, List<String> names) {
        return families.stream()
                .map(family -> family.only(one -> !quick || one.when() == Case.When.QUICK_TOO))
                .map(family -> family.only(one -> isMeant(family, one, names)))
                .filter(family -> !family.cases().isEmpty())
                .toList();
    }

    /**
     * Makes one family of all cases. The brokers start again for each family, so a single family saves time in a short
     * run. But earlier cases warm up the broker for the later cases.
     */
    static Family together(String name, List<Family> families, int rounds) {
        return Family.of(
                name,
                rounds,
                families.stream().flatMap(family -> family.cases().stream()).toList());
    }

    private static boolean isMeant(Family family, Case one, List<String> names) {
        if (one.when() == Case.When.BY_NAME) {
            return has(one.name(), names);
        }
        return names.isEmpty() || has(one.name(), names) || has(family.name(), names);
    }

    private static boolean has(String text, List<String> parts) {
        return parts.stream().anyMatch(part -> text.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT)));
    }
}
