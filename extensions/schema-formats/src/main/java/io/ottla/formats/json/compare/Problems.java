package io.ottla.formats.json.compare;

import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.Incompatibility;
import java.util.ArrayList;
import java.util.List;

/** Collects the first problems of a value. Their places start at that value, so a result holds wherever the value is. */
final class Problems {
    static final List<Incompatibility> NONE = List.of();

    private static final int COUNT_MAX = 20;
    private static final int PLACE_LENGTH_MAX = 500;
    private static final String GAP = "...";

    private final List<Incompatibility> found = new ArrayList<>();

    void add(List<Incompatibility> more) {
        more.stream().limit(COUNT_MAX - found.size()).forEach(found::add);
    }

    /** Adds the problems of a property or an item. */
    void addBelow(String step, List<Incompatibility> more) {
        for (int i = 0; i < more.size() && !isFull(); i++) {
            Incompatibility one = more.get(i);
            found.add(new Incompatibility(joined(step, one.place()), one.problem(), one.remedy()));
        }
    }

    boolean isFull() {
        return found.size() == COUNT_MAX;
    }

    List<Incompatibility> list() {
        return List.copyOf(found);
    }

    static Incompatibility fromTop(Incompatibility one) {
        return one.place().isEmpty() ? new Incompatibility("the top level", one.problem(), one.remedy()) : one;
    }

    private static String joined(String step, String place) {
        if (place.length() > PLACE_LENGTH_MAX) {
            return place.startsWith(GAP) ? place : GAP + place;
        }
        String shown = step.isEmpty() ? "\"\"" : Printing.excerpt(step);
        return shown + (place.isEmpty() || place.startsWith("[") ? "" : ".") + place;
    }
}
