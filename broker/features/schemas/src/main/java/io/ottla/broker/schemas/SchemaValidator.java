package io.ottla.broker.schemas;

import io.ottla.broker.api.produce.RecordValidator;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import java.util.function.Supplier;

/** Lets Produce check records against the schema registry, and counts the refusals. Any thread may use it. */
public final class SchemaValidator implements RecordValidator {
    private static final String REFUSALS = "schema_refusals_total";

    private final Supplier<? extends Schemas> lazy;
    private final Counter invalid;
    private final Counter undecided;
    /** Null until a topic with validation gets a batch. */
    private volatile Schemas schemas;

    /** @param lazy makes the registry at its first call, which is slow */
    public SchemaValidator(Supplier<? extends Schemas> lazy, Metrics metrics) {
        this.lazy = lazy;
        this.invalid = metrics.counter(MetricName.of(REFUSALS, "reason", "invalid"));
        this.undecided = metrics.counter(MetricName.of(REFUSALS, "reason", "undecided"));
    }

    @Override
    public boolean appliesTo(TopicSettings topic) {
        return topic.schemas().isPresent();
    }

    @Override
    public boolean isQuickFor(TopicSettings topic) {
        return schemas != null && !topic.schemas().orElseThrow().decodes();
    }

    @Override
    public Validation begin() {
        return SchemaValidation.withKnownSchemas(this);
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
