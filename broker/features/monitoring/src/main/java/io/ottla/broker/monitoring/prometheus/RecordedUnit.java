package io.ottla.broker.monitoring.prometheus;

import io.prometheus.metrics.model.snapshots.Unit;
import java.util.List;

/**
 * A unit in which the broker records values, and how it is converted to a base unit of Prometheus.
 *
 * @param suffix ends the name of each metric in this unit
 * @param base the base unit; null for a plain number
 * @param inOneOfBase how many recorded units make up one base unit
 */
record RecordedUnit(String suffix, Unit base, double inOneOfBase) {
    private static final RecordedUnit THINGS = new RecordedUnit("", null, 1);

    private static final List<RecordedUnit> ALL = List.of(
            new RecordedUnit("_us", Unit.SECONDS, 1_000_000),
            new RecordedUnit("_ms", Unit.SECONDS, 1_000),
            new RecordedUnit("_percent", Unit.RATIO, 100),
            new RecordedUnit("_bytes", Unit.BYTES, 1));

    static RecordedUnit of(String name) {
        return ALL.stream()
                .filter(unit -> name.endsWith(unit.suffix))
                .findFirst()
                .orElse(THINGS);
    }

    String nameInBase(String name) {
        return base == null ? name : name.substring(0, name.length() - suffix.length()) + "_" + base;
    }

    double valueInBase(long recorded) {
        return recorded / inOneOfBase;
    }
}
