package io.ottla.broker.api.produce;

import io.ottla.broker.data.partition.SchemaRules;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.schemas.Schemas;
import java.util.function.Supplier;

/** Gives Produce the schema registry, and counts the refusals of the validation. Any thread may use it. */
public final class SchemaSource {
    private static final String REFUSALS = "schema_refusals_total";

    private final Supplier<? extends Schemas> lazy;
    private final Counter invalid;
    private final Counter undecided;
    /** Null until a topic with validation gets a batch. */
    private volatile Schemas schemas;

    /** @param lazy makes the registry at its first call, which is slow */
    public SchemaSource(Supplier<? extends Schemas> lazy, Metrics metrics) {
        this.lazy = lazy;
        this.invalid = metrics.counter(MetricName.of(REFUSALS, "reason", "invalid"));
        this.undecided = metrics.counter(MetricName.of(REFUSALS, "reason", "undecided"));
    }

    /** Tells if an I/O loop may check records by these rules itself. */
    boolean isQuickFor(SchemaRules rules) {
        return schemas != null && !rules.decodes();
    }

    Schemas schemas() {
        if (schemas == null) {
            schemas = lazy.get();
        }
        return schemas;
    }

    /** The batches with a record that fails the validation. */
    Counter invalid() {
        return invalid;
    }

    /** The batches whose schema was unknown while the registry could not be read. */
    Counter undecided() {
        return undecided;
    }
}
