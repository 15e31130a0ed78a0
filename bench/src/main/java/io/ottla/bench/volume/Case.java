package io.ottla.bench.volume;

import io.ottla.compat.process.TargetKind;

/** The things that happen to the cluster, in their usual order. */
enum Case {
    THREE_DAYS_AWAY,
    FLIPPED_BIT,
    MONTH_AWAY,
    EMPTY_DISK,
    CLEAN_START,
    MASS_EXPIRY;

    /** Kafka repairs no damage. */
    boolean appliesTo(TargetKind kind) {
        return this != FLIPPED_BIT || kind == TargetKind.OTTLA;
    }

    Trial on(AgedNodes nodes, Report report) {
        return switch (this) {
            case THREE_DAYS_AWAY -> new Absence(nodes, report)::ofThreeDays;
            case FLIPPED_BIT -> new FlippedBits(nodes, report);
            case MONTH_AWAY -> new Absence(nodes, report)::ofAMonth;
            case EMPTY_DISK -> new Rebuild(nodes, report);
            case CLEAN_START -> new CleanStart(nodes, report);
            case MASS_EXPIRY -> new MassExpiry(nodes, report);
        };
    }
}
