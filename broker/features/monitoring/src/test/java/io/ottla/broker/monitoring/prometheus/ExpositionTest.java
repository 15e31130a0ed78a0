package io.ottla.broker.monitoring.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.Histogram;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that metrics have the names, units and buckets that Prometheus expects. The broker may record them in other
 * units, such as microseconds.
 */
class ExpositionTest {
    private final MetricsRegistry metrics = new MetricsRegistry();

    private String text() {
        return PrometheusTextFormatWriter.create().toDebugString(Exposition.of(metrics.snapshot()));
    }

    @Test
    void aCounterEndsWithTotal() {
        metrics.counter(new MetricName("request_errors_total", Map.of("error", "NOT_\"THAT\"", "api", "Fetch")))
                .add(3);
        metrics.counter(MetricName.of("request_bytes_total", "api", "Fetch")).add(1_024);

        assertThat(text()).isEqualTo("""
            # HELP ottla_request_bytes_total Bytes of the requests that were read
            # TYPE ottla_request_bytes_total counter
            ottla_request_bytes_total{api="Fetch"} 1024.0
            # HELP ottla_request_errors_total Errors in responses, counted for each partition or topic
            # TYPE ottla_request_errors_total counter
            ottla_request_errors_total{api="Fetch",error="NOT_\\"THAT\\""} 3.0
            """);
    }

    @Test
    void helpTextsOfControllerMetricsMentionTheControllerListener() {
        metrics.gauge(MetricName.of("controller_connections"), () -> 2);

        assertThat(text()).isEqualTo("""
            # HELP ottla_controller_connections Open connections, at the controller listener
            # TYPE ottla_controller_connections gauge
            ottla_controller_connections 2.0
            """);
    }

    @Test
    void gaugesAreInBaseUnits() {
        metrics.gauge(MetricName.of("wait_ms"), () -> 1_500);
        metrics.gauge(MetricName.of("full_percent"), () -> 25);
        metrics.gauge(MetricName.of("things"), () -> 7);

        assertThat(text()).isEqualTo("""
            # TYPE ottla_full_ratio gauge
            ottla_full_ratio 0.25
            # TYPE ottla_things gauge
            ottla_things 7.0
            # TYPE ottla_wait_seconds gauge
            ottla_wait_seconds 1.5
            """);
    }

    @Test
    void aDistributionIsAHistogramInSeconds() {
        Histogram times = metrics.histogram(MetricName.of("time_us", "api", "Fetch"));
        times.record(63);
        times.record(64);
        times.record(1_000_000);
        times.record(3_600_000_000L);

        assertThat(text().lines())
                .startsWith(
                        "# TYPE ottla_time_seconds histogram",
                        "ottla_time_seconds_bucket{api=\"Fetch\",le=\"6.4E-5\"} 1",
                        "ottla_time_seconds_bucket{api=\"Fetch\",le=\"1.28E-4\"} 2")
                .containsSubsequence(
                        "ottla_time_seconds_bucket{api=\"Fetch\",le=\"0.524288\"} 2",
                        "ottla_time_seconds_bucket{api=\"Fetch\",le=\"1.048576\"} 3")
                .endsWith(
                        "ottla_time_seconds_bucket{api=\"Fetch\",le=\"67.108864\"} 3",
                        "ottla_time_seconds_bucket{api=\"Fetch\",le=\"+Inf\"} 4",
                        "ottla_time_seconds_count{api=\"Fetch\"} 4",
                        "ottla_time_seconds_sum{api=\"Fetch\"} 3601.000127");
    }

    @Test
    void anApiThatWasNeverCalledHasNoBuckets() {
        metrics.histogram(MetricName.of("time_us", "api", "Fetch"));
        metrics.histogram(MetricName.of("other_time_us"));

        assertThat(text()).doesNotContain("Fetch").contains("ottla_other_time_seconds_count 0");
    }
}
