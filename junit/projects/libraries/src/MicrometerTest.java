import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.io.InputStream;
import java.net.URI;
import org.junit.jupiter.api.Test;

class MicrometerTest {
    @Test
    void bothWriteMetricsForPrometheus() throws Exception {
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Settings settings = Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.metrics.listener", "localhost:0")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            Greetings.pass(broker.bootstrapServers(), "hello");
            registry.counter("greetings").increment();

            assertTrue(registry.scrape().contains("greetings_total 1"));
            int port = broker.metricsEndpoint().orElseThrow().port();
            try (InputStream page =
                    URI.create("http://localhost:" + port + "/metrics").toURL().openStream()) {
                assertTrue(new String(page.readAllBytes(), UTF_8).contains("# TYPE ottla_"));
            }
        }
    }
}
