package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the metrics endpoint, read over HTTP as Prometheus does. */
@Timeout(120)
@Tag("full")
class MetricsListenerTest {
    private static Settings withMetricsAt(String listener) {
        return Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.metrics.listener", listener)
                .build();
    }

    private static String scrape(Endpoint at) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://" + at + "/metrics").toURL().openConnection();
        return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void requestsAreCounted() throws Exception {
        Endpoint metrics;
        try (Ottla broker = Ottla.start(withMetricsAt("localhost:0"))) {
            metrics = broker.metricsEndpoint().orElseThrow();
            Traffic.produce(broker);

            assertThat(scrape(metrics).lines())
                    .contains(
                            "ottla_requests_total{api=\"Produce\"} 2.0",
                            "ottla_request_errors_total{api=\"Produce\",error=\"UNKNOWN_TOPIC_OR_PARTITION\"} 1.0",
                            "ottla_request_time_seconds_count{api=\"Produce\"} 2",
                            "ottla_connections_accepted_total 1.0");
        }
        assertThatThrownBy(() -> scrape(metrics)).isInstanceOf(ConnectException.class);
    }

    /** Reads the page until it has these lines. Some values come from other threads. */
    private static void awaitLines(Endpoint metrics, String... expected) throws IOException {
        while (!scrape(metrics).lines().toList().containsAll(List.of(expected))) {
            Thread.onSpinWait();
        }
    }

    @Test
    void topicsAndFoldersAreMeasured() throws Exception {
        try (Ottla broker = Ottla.start(withMetricsAt("localhost:0"))) {
            Traffic.produce(broker);
            Endpoint metrics = broker.metricsEndpoint().orElseThrow();

            awaitLines(metrics, "ottla_topic_written_records_total{topic=\"t\"} 1.0");
            assertThat(scrape(metrics))
                    .contains(
                            "\nottla_topic_written_bytes_total{topic=\"t\"} ",
                            "\nottla_topic_read_bytes_total{topic=\"t\"} 0.0\n",
                            "\nottla_topic_size_bytes{topic=\"t\"} ",
                            "\nottla_log_dir_free_bytes{log_dir=\"",
                            "\nottla_build_info{java=\"",
                            "\nprocess_cpu_seconds_total ",
                            "\njvm_memory_used_bytes{area=\"heap\"} ");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "controller, CONTROLLER://127.0.0.1",
        "'broker,controller', 'PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1'"
    })
    void theDiskOfTheMetadataFolderIsMeasured(String roles, String listeners, @TempDir Path folder) throws Exception {
        int port = FreePorts.pick();
        Settings settings = Settings.builder(Map.of(
                        "node.id",
                        "1",
                        "process.roles",
                        roles,
                        "listeners",
                        listeners + ":" + port,
                        "controller.quorum.voters",
                        "1@127.0.0.1:" + port,
                        "log.dirs",
                        folder.resolve("data").toString(),
                        "metadata.log.dir",
                        folder.resolve("metadata").toString(),
                        "ottla.metrics.listener",
                        "localhost:0"))
                .build();
        try (Ottla node = Ottla.start(settings)) {
            Endpoint metrics = node.metricsEndpoint().orElseThrow();

            awaitLines(metrics, "ottla_log_dir_online{log_dir=\"" + folder.resolve("metadata") + "\"} 1.0");
            assertThat(scrape(metrics))
                    .contains("\nottla_log_dir_free_bytes{log_dir=\"" + folder.resolve("metadata") + "\"} ");
        }
    }

    @Test
    void theLagOfAGroupIsMeasuredWhateverItsName() throws Exception {
        try (Ottla broker = Ottla.start(withMetricsAt("localhost:0"))) {
            Traffic.produce(broker);
            Traffic.commit(broker, "a \"quoted\"\nname", 0);
            Endpoint metrics = broker.metricsEndpoint().orElseThrow();

            awaitLines(metrics, "ottla_group_lag_records{group=\"a \\\"quoted\\\"\\nname\",topic=\"t\"} 1.0");
            assertThat(scrape(metrics))
                    .contains("\nottla_group_lag_seconds{group=\"a \\\"quoted\\\"\\nname\",topic=\"t\"} ");
        }
    }

    @Test
    void aTakenPortStopsTheStartAndLeavesNothingBehind() {
        try (Ottla first = Ottla.start(withMetricsAt("localhost:0"))) {
            Endpoint taken = first.metricsEndpoint().orElseThrow();
            Settings settings = withMetricsAt(taken.toString());

            assertThatThrownBy(() -> Ottla.start(settings))
                    .isInstanceOf(BrokerStartException.class)
                    .hasMessageStartingWith("metrics cannot be served at " + taken + ": another program has the port");
            assertThat(SettingsBridge.unwrap(settings).storage().metadataLogDir())
                    .doesNotExist();
        }
    }

    @Test
    void thereIsNoEndpointByDefault() {
        try (Ottla broker = Ottla.start()) {
            assertThat(broker.metricsEndpoint()).isEmpty();
        }
    }
}
