package io.ottla.broker.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.monitoring.prometheus.MetricsKeys;
import io.ottla.controller.access.AccessKeys;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests who sees the names of topics and users in the metrics. */
@Timeout(120)
@Tag("full")
class GuardedMetricsTest {
    private static final String TOKEN = "a-token-of-some-length";
    private static final String WRITTEN = "ottla_topic_written_records_total{topic=";

    @TempDir
    private Path data;

    private Settings.Builder withAuthorizer() {
        return withoutAuthorizer()
                .set("authorizer.class.name", AccessKeys.STANDARD)
                .set("super.users", "User:ANONYMOUS");
    }

    private Settings.Builder withoutAuthorizer() {
        return Settings.builder()
                .listen("localhost", 0)
                .data(data)
                .set("ottla.metrics.listener", "localhost:0")
                .set("ottla.traffic.accounting.enable", "true");
    }

    @Test
    void withAnAuthorizerThePageHasSumsButNoNames() throws Exception {
        try (Ottla broker = Ottla.start(withAuthorizer().build())) {
            Traffic.produce(broker);

            assertThat(awaitRecord(broker, ""))
                    .contains(WRITTEN + "\"(other)\"} 1.0", "{user=\"(other)\"}")
                    .doesNotContain("topic=\"t\"", "ANONYMOUS");
        }
    }

    @Test
    void loginsHideTheNamesToo() {
        Settings settings = withoutAuthorizer()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("inter.broker.listener.name", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .build();

        assertThat(MetricsKeys.guard(SettingsBridge.unwrap(settings)).hidesNames())
                .isTrue();
    }

    @Test
    void onlyTheRightTokenShowsTheNames() throws Exception {
        try (Ottla broker =
                Ottla.start(withAuthorizer().set("ottla.metrics.secret", TOKEN).build())) {
            Traffic.produce(broker);

            assertThat(awaitRecord(broker, TOKEN)).contains(WRITTEN + "\"t\"} 1.0");
            assertThat(scrape(broker, "")).doesNotContain("topic=\"t\"");
            assertThatThrownBy(() -> scrape(broker, TOKEN + "x")).hasMessageContaining("401");
        }
    }

    @Test
    void theNamesCanBeOpenedToAll() throws Exception {
        try (Ottla broker = Ottla.start(withAuthorizer()
                .set("ottla.metrics.names.guard.enable", "false")
                .build())) {
            Traffic.produce(broker);

            assertThat(awaitRecord(broker, "")).contains(WRITTEN + "\"t\"} 1.0");
        }
    }

    @Test
    void withoutAnAuthorizerThePageHasTheNames() throws Exception {
        try (Ottla broker = Ottla.start(withoutAuthorizer().build())) {
            Traffic.produce(broker);

            assertThat(awaitRecord(broker, "")).contains(WRITTEN + "\"t\"} 1.0");
        }
    }

    /** Reads the page until it counts the record and its user. These values come from other threads. */
    private static String awaitRecord(Ottla broker, String token) throws IOException {
        String page;
        do {
            page = scrape(broker, token);
        } while (!page.contains("{user=")
                || page.lines().noneMatch(line -> line.startsWith(WRITTEN) && line.endsWith(" 1.0")));
        return page;
    }

    private static String scrape(Ottla broker, String token) throws IOException {
        URLConnection connection = URI.create(
                        "http://" + broker.metricsEndpoint().orElseThrow() + "/metrics")
                .toURL()
                .openConnection();
        if (!token.isEmpty()) {
            connection.setRequestProperty("Authorization", "Bearer " + token);
        }
        try (InputStream page = connection.getInputStream()) {
            return new String(page.readAllBytes(), UTF_8);
        }
    }
}
