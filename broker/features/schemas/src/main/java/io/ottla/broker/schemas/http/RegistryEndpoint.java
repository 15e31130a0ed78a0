package io.ottla.broker.schemas.http;

import io.ottla.broker.api.web.Answers;
import io.ottla.broker.api.web.KnownHosts;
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
import io.ottla.broker.schemas.Requester;
import io.ottla.broker.schemas.SchemaService;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.rest.Request;
import io.ottla.registry.rest.Response;
import io.ottla.registry.rest.RestApi;
import io.ottla.storage.budget.Sender;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Serves the schema registry over HTTP or HTTPS. The port is opened before the broker writes anything. Until {@link
 * #serve}, a request waits for a few seconds, and then gets the response that the broker is starting.
 */
public final class RegistryEndpoint implements AutoCloseable {
    private static final long ANSWER_PATIENCE_MS = 50_000;

    /** A body takes several times its size while it is decoded and parsed. */
    private static final int SHARE_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 64, RestApi.BODY_BYTES_MAX, 256 << 20);

    private final HttpPort listener;
    private final RegistryGuard guard;
    private final Metrics metrics;
    private final BodyRoom.Shared room = new BodyRoom.Shared(SHARE_BYTES);

    private final Startup<Serving> serving = new Startup<>();

    private record Serving(SchemaService service, Gate gate) {}

    /**
     * Starts to listen.
     *
     * @param address port 0 for any free port
     * @param hosts the names that lead to this broker
     */
    public RegistryEndpoint(InetSocketAddress address, KnownHosts hosts, Optional<TlsSockets> tls, Metrics metrics)
            throws IOException {
        this.metrics = metrics;
        this.listener = HttpPort.bind(address, tls);
        this.guard = new RegistryGuard(hosts, address().getAddress().isLoopbackAddress());
        listener.start(this::handle);
    }

    /** Lets {@code ottla status} name the clients that this port refuses. */
    public void noteRefusalsIn(Refusals record) {
        listener.noteRefusals(new RefusalNotes(record, RefusalNotes.Port.REGISTRY));
    }

    public InetSocketAddress address() {
        return listener.address();
    }

    public void serve(SchemaService service, Gate gate) {
        serving.finish(new Serving(service, gate));
        metrics.gauge(
                MetricName.of("schema_subjects"),
                () -> service.known().catalog().subjects().size());
        metrics.gauge(
                MetricName.of("schema_versions"),
                () -> service.known().catalog().versionCount());
        metrics.gauge(MetricName.of("schema_heap_bytes"), () -> service.known().bytes());
    }

    private void handle(HttpExchange exchange) throws IOException {
        try {
            guard.check(exchange.method(), name -> name.equals("Host") ? exchange.host() : exchange.header(name));
            Serving now = serving.await().orElseThrow(() -> new Refusal(Reason.BUSY, "The broker is starting."));
            if (exchange.isProbe()) {
                exchange.sendWithoutBody(HttpURLConnection.HTTP_OK);
                return;
            }
            ConnectionInfo connection = now.gate().connectionOf(exchange);
            try {
                answer(exchange, now.service(), now.gate().admit(exchange, connection));
            } finally {
                connection.attachments().closed();
            }
        } catch (Refusal refusal) {
            send(exchange, Response.error(refusal.reason(), refusal.getMessage()));
        }
    }

    private void answer(HttpExchange exchange, SchemaService service, Requester requester) throws IOException {
        try (BodyRoom own = new BodyRoom(room, requester.sender())) {
            String body = own.decode(body(exchange, requester.sender()));
            Request request = Request.of(exchange.method(), target(exchange.uri()), body);
            Response response = service.answer(request, requester).get(ANSWER_PATIENCE_MS, TimeUnit.MILLISECONDS);
            own.growTo(response.bytes().remaining());
            send(exchange, response);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the request has ended", e);
        } catch (ExecutionException | TimeoutException late) {
            throw new Refusal(
                    Reason.TIMEOUT, "The registry has not responded in time. A change may still take effect.");
        }
    }

    private static byte[] body(HttpExchange exchange, Sender sender) throws IOException {
        try {
            exchange.chargeTo(sender);
            return exchange.body(RestApi.BODY_BYTES_MAX);
        } catch (HttpRefusal e) {
            throw switch (e.status()) {
                case HttpRefusal.BODY_TOO_LARGE ->
                    new Refusal(Reason.TOO_LARGE, "The body has more than " + RestApi.BODY_BYTES_MAX + " bytes.");
                case HttpRefusal.UNAVAILABLE -> new Refusal(Reason.BUSY, "The request was not read: " + e.getMessage());
                default -> new Refusal(Reason.BAD_REQUEST, "The body was not read: " + e.getMessage());
            };
        }
    }

    /** Leaves out the scheme and the host, which a client may name. */
    private static String target(URI uri) {
        return uri.isAbsolute()
                ? uri.getRawPath() + "?" + Objects.requireNonNullElse(uri.getRawQuery(), "")
                : uri.toString();
    }

    private void send(HttpExchange exchange, Response response) throws IOException {
        metrics.counter(MetricName.of("schema_requests_total", "status", Integer.toString(response.status())))
                .increment();
        String accepted = Objects.requireNonNullElse(exchange.header("Accept"), "");
        boolean wantsPlainJson = accepted.contains("application/json") && !accepted.contains("vnd.schemaregistry");
        String type = wantsPlainJson ? "application/json" : Response.MEDIA_TYPE;
        Answers.forbidCachingAndSniffing(exchange);
        exchange.send(response.status(), type, response.bytes().array());
    }

    /** Stops serving, without waiting for requests in progress. */
    @Override
    public void close() {
        listener.close();
    }
}
