package io.ottla.broker.control.health;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;

/** Shows a node's {@link StateBudget} in its metrics. */
public final class BudgetMetrics {
    private BudgetMetrics() {}

    /** Makes a budget with this limit, and adds its values to the metrics. */
    public static StateBudget publishedBudget(long limitBytes, Metrics metrics) {
        StateBudget budget = new StateBudget(
                limitBytes, kind -> metrics.counter(refusalsOf(kind)).increment());
        metrics.gauge(MetricName.of("state_limit_bytes"), budget::limitBytes);
        metrics.gauge(MetricName.of("state_spare_bytes"), budget::spareBytes);
        for (StateKind kind : StateKind.values()) {
            metrics.gauge(MetricName.of("state_bytes", "kind", kind.label()), () -> budget.usedBytes(kind));
            metrics.counter(refusalsOf(kind));
        }
        return budget;
    }

    private static MetricName refusalsOf(StateKind kind) {
        return MetricName.of("state_refusals_total", "kind", kind.label());
    }
}
