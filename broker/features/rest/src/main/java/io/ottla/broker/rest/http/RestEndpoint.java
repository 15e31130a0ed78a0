package io.ottla.broker.rest.http;

import io.ottla.broker.api.web.Answers;
import io.ottla.broker.api.web.Startup;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.http.HttpPort;
import io.ottla.broker.net.http.HttpRefusal;
import io.ottla.broker.net.http.RefusalNotes;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.refusal.Refusals;
import io.ottla.broker.rest.form.Format;
import io.ottla.broker.rest.form.Problem;
import io.ottla.broker.rest.form.V2Batch;
import io.ottla.broker.rest.form.V3Batch;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.registry.decide.Refusal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Serves the REST proxy over HTTP or HTTPS. Until {@link #serve}, a request waits for a few seconds, and then gets 503. */
public final class RestEndpoint implements AutoCloseable {
    /** For a whole body, and for one record of a stream. */
    static final int BODY_BYTES_MAX = 8 << 20;

    private static final int MULTI_STATUS = 207;

    private final HttpPort port;
    private final Metrics metrics;
    private final Startup<Services> serving = new Startup<>();

    /** Starts to listen. */
    public RestEndpoint(InetSocketAddress address, Optional<TlsSockets> tls, Metrics metrics, Refusals refusals)
            throws IOException {
        this.metrics = metrics;
        this.port = HttpPort.bind(address, tls);
        port.noteRefusals(new RefusalNotes(refusals, RefusalNotes.Port.REST));
        port.start(this::handle);
    }

    public InetSocketAddress address() {
        return port.address();
    }

    public void serve(Services services) {
        serving.finish(services);
    }

    private void handle(HttpExchange exchange) throws IOException {
        Answers.forbidCachingAndSniffing(exchange);
        try {
            answer(exchange);
        } catch (Problem | HttpRefusal | Refusal failure) {
            Problem problem = problemOf(failure);
            boolean isV2 = exchange.uri().getPath().startsWith("/topics");
            count(problem.status());
            exchange.send(
                    problem.status(),
                    isV2 ? Route.V2_JSON : Route.JSON,
                    problem.toJson().toBytes());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the port closes");
        }
    }

    /** @param failure a problem, a limit of the port, or the registry's word that a plug-in has not decided */
    static Problem problemOf(Exception failure) {
        if (failure instanceof Problem problem) {
            return problem;
        }
        return new Problem(failure instanceof HttpRefusal limit ? limit.status() : Problem.BUSY, failure.getMessage());
    }

    private void answer(HttpExchange exchange) throws IOException, InterruptedException {
        refuseBrowser(exchange);
        Services services = serving.await().orElseThrow(() -> new Problem(Problem.BUSY, "The broker is starting"));
        if (exchange.isProbe()) {
            exchange.sendWithoutBody(HttpURLConnection.HTTP_OK);
            return;
        }
        Route route = Route.of(exchange);
        ConnectionInfo connection = services.entrance().connectionOf(exchange);
        try {
            answer(route, exchange, services, connection);
            count(route instanceof Route.V3Entries ? MULTI_STATUS : HttpURLConnection.HTTP_OK);
        } finally {
            connection.attachments().closed();
        }
    }

    /**
     * A page could otherwise write with the address, the certificate or the stored password of its visitor. A browser adds
     * {@code Origin} to each POST, even if the page's own name has been pointed at this port (DNS rebinding).
     */
    private static void refuseBrowser(HttpExchange exchange) {
        if (exchange.header("Origin") != null) {
            throw new Problem(Problem.FORBIDDEN, "Web pages cannot use this port: the request has the header Origin");
        }
    }

    private static void answer(Route route, HttpExchange exchange, Services services, ConnectionInfo connection)
            throws IOException, InterruptedException {
        switch (route) {
            case Route.V2(String topic, OptionalInt partition, Format format) -> {
                var production = new Production(services, exchange, connection, topic, Problem.NO_TOPIC_IN_V2);
                byte[] offsets = answerWhole(
                        exchange, production, (body, target) -> V2Batch.answer(body, format, partition, target));
                exchange.send(HttpURLConnection.HTTP_OK, Route.V2_JSON, offsets);
            }
            case Route.V3Entries(String topic) -> {
                var production = new Production(services, exchange, connection, topic, Problem.NO_TOPIC_OR_PARTITION);
                exchange.send(MULTI_STATUS, Route.JSON, answerWhole(exchange, production, V3Batch::answer));
            }
            case Route.V3Records(String topic) -> {
                var production = new Production(services, exchange, connection, topic, Problem.NO_TOPIC_OR_PARTITION);
                production.begin();
                new Streaming(exchange, production).run();
            }
            case Route.Clusters() -> {
                var _ = services.entrance().admit(exchange, connection);
                exchange.send(
                        HttpURLConnection.HTTP_OK,
                        Route.JSON,
                        clusters(services.producer().clusterId()));
            }
        }
    }

    private static byte[] answerWhole(HttpExchange exchange, Production production, Production.Form<byte[]> form)
            throws IOException, InterruptedException {
        production.begin();
        return production.answer(ByteBuffer.wrap(exchange.body(BODY_BYTES_MAX)), form);
    }

    private static byte[] clusters(String clusterId) {
        return new JsonObject()
                .put("kind", "KafkaClusterList")
                .put(
                        "data",
                        List.of(clusterId),
                        id -> new JsonObject().put("kind", "KafkaCluster").put("cluster_id", id))
                .toBytes();
    }

    private void count(int status) {
        metrics.counter(MetricName.of("rest_requests_total", "status", Integer.toString(status)))
                .increment();
    }

    /** Stops serving, without waiting for requests in progress. A second call does nothing. */
    @Override
    public void close() {
        port.close();
    }
}
