package io.ottla.bench.compare;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * A row of the result tables, for one measure of a case.
 *
 * @param goals the worst acceptable ratios of Ottla to its rivals
 * @param work what the lowest possible CPU time is computed from; may be absent
 */
record Row(Measure measure, Map<Role, Double> goals, Optional<Work> work) {
    static Row of(Measure measure) {
        return new Row(measure, Map.of(), Optional.empty());
    }

    /** @param goal the worst acceptable ratio to Kafka */
    static Row of(Measure measure, double goal) {
        return new Row(measure, Map.of(Role.REFERENCE, goal), Optional.empty());
    }

    /** A copy with a goal for the ratio to the former installation. */
    Row ofFormer(double goal) {
        Map<Role, Double> more = new EnumMap<>(Map.of(Role.FORMER, goal));
        goals.forEach(more::putIfAbsent);
        return new Row(measure, more, work);
    }

    Row needing(Work needed) {
        return new Row(measure, goals, Optional.of(needed));
    }

    Optional<Double> goal(Role rival) {
        return Optional.ofNullable(goals.get(rival));
    }
}
