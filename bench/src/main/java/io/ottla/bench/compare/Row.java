package io.ottla.bench.compare;

import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A row of the result table, for one measure of a case.
 *
 * @param goal the worst acceptable ratio of Ottla to Kafka; may be absent
 * @param work what the lowest possible CPU time is computed from; may be absent
 */
record Row(Measure measure, OptionalDouble goal, Optional<Work> work) {
    static Row of(Measure measure) {
        return new Row(measure, OptionalDouble.empty(), Optional.empty());
    }

    static Row of(Measure measure, double goal) {
        return new Row(measure, OptionalDouble.of(goal), Optional.empty());
    }

    Row needing(Work needed) {
        return new Row(measure, goal, Optional.of(needed));
    }
}
