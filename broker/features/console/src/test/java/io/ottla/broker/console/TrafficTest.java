package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** Tests the traffic and the recent errors that the console shows. Both are computed from the broker's counters. */
class TrafficTest {
    private final MetricsRegistry metrics = new MetricsRegistry();
    private final Counter produced = metrics.counter(MetricName.of("request_bytes_total", "api", "Produce"));
    private final Counter sent = metrics.counter(MetricName.of("network_sent_bytes_total"));
    private final LongAdder toTheConsole = new LongAdder();
    private final Traffic traffic = new Traffic(metrics, toTheConsole);

    @Test
    void ratesLeaveOutTheAnswersToTheConsole() {
        produced.add(1_000_000);
        traffic.read(10_000);
        produced.add(500);
        sent.add(900);
        toTheConsole.add(700);
        traffic.read(12_000);

        assertThat(traffic.points()).isEqualTo(List.of(new Traffic.Point(12_000, 250, 100)));
    }

    @Test
    void aMinuteIsKept() {
        for (int second = 1; second <= 100; second++) {
            traffic.read(second * 1_000L);
        }

        assertThat(traffic.points()).hasSize(60);
        assertThat(traffic.points().getLast().atMs()).isEqualTo(100_000);
    }

    /**
     * The first reading finds no errors, so the three errors of the second reading are recent. Five seconds later, they
     * are not recent any more.
     */
    @Test
    void errorsThatBeginDuringAWatchAreRecent() {
        traffic.read(1_000);
        metrics.counter(new MetricName("request_errors_total", Map.of("api", "Fetch", "error", "OFFSET_OUT_OF_RANGE")))
                .add(3);
        traffic.read(6_000);
        assertThat(traffic.errors()).isEqualTo(List.of(new Traffic.Errors("Fetch", "OFFSET_OUT_OF_RANGE", 3, 3)));

        traffic.read(11_000);
        assertThat(traffic.errors()).isEqualTo(List.of(new Traffic.Errors("Fetch", "OFFSET_OUT_OF_RANGE", 3, 0)));
    }
}
