package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.config.Endpoint;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The nodes of a cluster tell over HTTP if they are ready. */
@Timeout(300)
@Tag("full")
class ReadyNodesTest {
    private static final String READY = "200 ready\n";

    private final HttpClient client = HttpClient.newHttpClient();

    @AfterEach
    void close() {
        client.close();
    }

    private String ask(OttlaCluster cluster, int broker, String path) throws Exception {
        Endpoint endpoint = cluster.broker(broker).metricsEndpoint().orElseThrow();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + endpoint + path)).build();
        HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    private void awaitReadiness(OttlaCluster cluster, int broker, String wanted) throws Exception {
        long deadlineNanos = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (!ask(cluster, broker, "/readyz").startsWith(wanted) && System.nanoTime() - deadlineNanos < 0) {
            Thread.sleep(20);
        }
        assertThat(ask(cluster, broker, "/readyz")).startsWith(wanted);
    }

    /** All three nodes are controllers. Once two of them are stopped, the third cannot be elected. */
    @Test
    void aNodeWithoutAnActiveControllerIsAliveAndNotReady() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(
                List.of(0, 0, 0),
                (id, settings) -> settings.set("ottla.metrics.listener", "localhost:0")
                        .set("broker.heartbeat.interval.ms", "500")
                        .set("broker.session.timeout.ms", "3000"))) {
            for (int id = 1; id <= cluster.size(); id++) {
                awaitReadiness(cluster, id, READY);
            }

            cluster.stop(2);
            awaitReadiness(cluster, 1, READY);

            cluster.stop(3);
            awaitReadiness(cluster, 1, "503 not ready: no active controller has responded for ");
            assertThat(ask(cluster, 1, "/livez")).isEqualTo("200 alive\n");

            cluster.restart(3);
            awaitReadiness(cluster, 1, READY);
        }
    }
}
