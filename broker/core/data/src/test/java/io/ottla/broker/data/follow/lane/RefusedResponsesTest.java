package io.ottla.broker.data.follow.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import org.junit.jupiter.api.Test;

class RefusedResponsesTest {
    private long nowMs;
    private final RefusedResponses refusals =
            new RefusedResponses(() -> nowMs, new MetricsRegistry().counter(MetricName.of("refused_total")));

    @Test
    void aBrokerIsReportedUntilTenMinutesAfterItsLastRefusedResponse() {
        refusals.add(2, "a test");
        refusals.add(3, "a test");
        nowMs = 500_000;
        refusals.add(2, "a test");

        nowMs = 700_000;

        assertThat(refusals.recent()).containsExactly(new RefusedResponses.Series(2, 2, 500_000));
    }
}
