package io.ottla.broker.monitoring.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.metrics.Sample;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP endpoint for Prometheus and for health checks. */
@Timeout(60)
class MetricsEndpointTest {
    private final MetricsRegistry metrics = new MetricsRegistry();
    /** Why the node is not ready; empty if it is. */
    private volatile Optional<String> lacking = Optional.empty();

    private final MetricsEndpoint endpoint = open(0);
    private final HttpClient client = HttpClient.newHttpClient();

    private MetricsEndpoint open(int port) {
        try {
            return MetricsEndpoint.open("localhost", port, metrics, NameGuard.NONE, () -> lacking);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @AfterEach
    void close() {
        client.close();
        endpoint.close();
    }

    private HttpRequest.Builder request() {
        return request(MetricsEndpoint.PATH);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://localhost:" + endpoint.port() + path));
    }

    /** Prometheus usually sends the second of these Accept headers. For native histograms, it sends the third. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        */*                                                                  | text/plain; version=0.0.4
        application/openmetrics-text;version=1.0.0;q=0.5,text/plain;q=0.3    | application/openmetrics-text; version=1.0.0
        application/vnd.google.protobuf;q=0.6,text/plain;version=0.0.4;q=0.3 | text/plain; version=0.0.4
        """)
    void theFormatIsOneThatTheClientAccepts(String accepted, String sent) throws Exception {
        metrics.counter(MetricName.of("requests_total")).add(2);

        HttpResponse<String> response =
                client.send(request().header("Accept", accepted).build(), BodyHandlers.ofString());

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type")).hasValue(sent + "; charset=utf-8");
        assertThat(response.body()).contains("\nottla_requests_total 2.0\n");
    }

    @Test
    void aClientWithoutAnAcceptHeaderGetsTheOldestFormat() throws Exception {
        HttpResponse<String> response = client.send(request().build(), BodyHandlers.ofString());

        assertThat(response.headers().firstValue("Content-Type")).hasValue("text/plain; version=0.0.4; charset=utf-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/metrics", "/livez", "/readyz"})
    void postRequestsAreRefused(String path) throws Exception {
        HttpRequest post =
                request(path).POST(HttpRequest.BodyPublishers.ofString("x")).build();

        assertThat(client.send(post, BodyHandlers.ofString()).statusCode()).isEqualTo(405);
    }

    @ParameterizedTest
    @CsvSource({
        "/livez,,                   200, alive",
        "/livez, the log is opened, 200, alive",
        "/readyz,,                  200, ready",
        "/readyz, the log is opened, 503, not ready: the log is opened"
    })
    void aNodeIsAliveAlsoWhileItIsNotReady(String path, String lack, int status, String line) throws Exception {
        lacking = Optional.ofNullable(lack);

        HttpResponse<String> response = client.send(request(path).build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).isEqualTo(line + "\n");

        // This is the request of wget --spider.
        HttpResponse<String> head = client.send(request(path).HEAD().build(), BodyHandlers.ofString());
        assertThat(head.statusCode()).isEqualTo(status);
        assertThat(head.body()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/readyz,, behind, ready",
        "/readyz?other,, behind, ready",
        "/readyz?replicas,,, ready",
        "/readyz?replicas,, behind, not ready: behind",
        "/readyz?other&replicas=,, behind, not ready: behind",
        "/readyz?replicas, fenced,, not ready: fenced"
    })
    void readinessWaitsForReplicasOnlyOnRequest(String path, String lack, String uncopied, String line)
            throws Exception {
        lacking = Optional.ofNullable(lack);
        endpoint.awaitReplicas(() -> Optional.ofNullable(uncopied));

        assertThat(client.send(request(path).build(), BodyHandlers.ofString()).body())
                .isEqualTo(line + "\n");
    }

    @Test
    void scrapesBeyondTheLimitAreRefusedAndHealthChecksGoOn() throws Exception {
        CompletableFuture<List<Sample>> slow = new CompletableFuture<>();
        endpoint.serveAlso(slow::join);
        List<CompletableFuture<HttpResponse<String>>> scrapes = Stream.generate(
                        () -> client.sendAsync(request().build(), BodyHandlers.ofString()))
                .limit(21)
                .toList();
        try {
            Object first = CompletableFuture.anyOf(scrapes.toArray(CompletableFuture<?>[]::new))
                    .get(60, TimeUnit.SECONDS);

            assertThat(((HttpResponse<?>) first).body()).asString().contains("at most 20 scrapes");
            assertThat(client.send(request("/livez").build(), BodyHandlers.ofString())
                            .body())
                    .isEqualTo("alive\n");
        } finally {
            slow.complete(List.of());
        }
        assertThat(scrapes)
                .filteredOn(scrape -> scrape.join().statusCode() == 200)
                .hasSize(20);
    }

    @Test
    void aLongSectionComesWholeBeforeTheOwnMetrics() throws Exception {
        String own = client.send(request().build(), BodyHandlers.ofString()).body();
        String section = "pushed 1\n".repeat(50_000);
        endpoint.serveFirst(() -> (out, format) -> out.write(section));

        assertThat(client.send(request().build(), BodyHandlers.ofString()).body())
                .isEqualTo(section + own);
    }

    @Test
    void aTakenPortIsNamed() {
        int port = endpoint.port();

        assertThatThrownBy(() -> MetricsEndpoint.open("localhost", port, metrics, NameGuard.NONE, Optional::empty))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(
                        "metrics cannot be served at localhost:" + port + ": another program has the port");
    }

    @Test
    void closingTheEndpointFreesItsPort() {
        endpoint.close();

        assertThatThrownBy(() -> client.send(request().build(), BodyHandlers.ofString()))
                .isInstanceOf(ConnectException.class);
        open(endpoint.port()).close();
    }
}
