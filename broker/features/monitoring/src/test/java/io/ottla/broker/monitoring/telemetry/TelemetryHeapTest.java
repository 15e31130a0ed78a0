package io.ottla.broker.monitoring.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import org.apache.kafka.common.telemetry.internals.SinglePointMetric;
import org.junit.jupiter.api.Test;

/** The metrics of clients take a limited share of the budget for state. */
class TelemetryHeapTest {
    private static final int LIMIT_BYTES = 1 << 20;

    private final StateBudget budget = new StateBudget(LIMIT_BYTES, kind -> {});
    private final PushedTo broker = new PushedTo(budget);

    @Test
    void inventedInstancesReplaceEachOther() {
        for (int i = 0; i < 2_000; i++) {
            broker.client("client-" + i);
        }
        assertThat(budget.usedBytes(StateKind.METRICS)).isBetween(LIMIT_BYTES / 11L, LIMIT_BYTES / 10L);

        broker.client("late").push(Otlp.gauge("x", 1));
        assertThat(broker.values()).hasSize(1);

        broker.advance(3L * PushedTo.INTERVAL_MS);
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void seriesWithoutRoomAreLeftOut() {
        var points = new SinglePointMetric[2_000];
        for (int i = 0; i < points.length; i++) {
            points[i] = Otlp.gauge("x" + i, 1);
        }

        broker.client("a").push(points);

        assertThat(broker.values()).hasSizeBetween(500, 1_000);
        assertThat(broker.dropped()).isPositive();
        assertThat(budget.usedBytes(StateKind.METRICS)).isLessThanOrEqualTo(LIMIT_BYTES / 4L);
        broker.advance(3L * PushedTo.INTERVAL_MS);
        assertThat(budget.usedBytes()).isZero();
    }
}
