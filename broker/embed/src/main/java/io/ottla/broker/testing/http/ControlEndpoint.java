package io.ottla.broker.testing.http;

import io.ottla.broker.api.web.Answers;
import io.ottla.broker.api.web.KnownHosts;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.http.HttpPort;
import io.ottla.broker.net.http.HttpRefusal;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.call.Patience;
import io.ottla.broker.testing.call.WrongArgumentException;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the {@link Routes}. Each request has its own thread, and waits until the brokers have started.
 *
 * <p>Web pages must not reach the control through a developer's browser. Browsers name the {@code Origin} of each
 * request that could change something, and any such request is refused. A page can read answers only under its own
 * host name, which {@link KnownHosts} refuses.
 */
public final class ControlEndpoint implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlEndpoint.class);
    private static final int BODY_BYTES_MAX = 64 << 10;
    private static final Pattern JSON_TYPE = Pattern.compile("(?i)application/json\\s*(;.*)?");

    private final HttpPort listener;
    private final Endpoint address;
    private final KnownHosts hosts;
    private final Future<Routes> routes;

    /** A call gets a thread of the system only when its body is complete, since such a thread takes much memory. */
    private final ExecutorService calls = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("ottla-test-listener").daemon().factory());

    /** Lists of records are made one at a time, since each takes several times its size until the port has it. */
    private final Semaphore listing = new Semaphore(1, true);

    private record Answer(int status, JsonObject json) {
        static Answer error(int status, String message) {
            return new Answer(status, new JsonObject().put("error", message));
        }
    }

    /** Starts to listen. */
    public ControlEndpoint(Endpoint wanted, KnownHosts hosts, Future<Routes> routes) throws IOException {
        this.hosts = hosts;
        this.routes = routes;
        this.listener = HttpPort.bind(new InetSocketAddress(wanted.host(), wanted.port()), Optional.empty());
        InetSocketAddress bound = listener.address();
        this.address =
                new Endpoint(bound.getAddress().isAnyLocalAddress() ? "localhost" : wanted.host(), bound.getPort());
        listener.start(this::handle);
        LOG.warn(
                "The control for tests is at http://{}. It lets anybody who reaches it read and delete all records, so never set ottla.test.listener in production",
                new Endpoint(wanted.host(), bound.getPort()));
    }

    /** The address for programs on this machine. */
    public Endpoint address() {
        return address;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (ListingTurn turn = new ListingTurn()) {
            send(exchange, answer(exchange, turn));
        }
    }

    private final class ListingTurn implements AutoCloseable {
        private boolean isTaken;

        void take() throws IOException {
            try {
                listing.acquire();
                isTaken = true;
            } catch (InterruptedException e) {
                throw closing();
            }
        }

        @Override
        public void close() {
            listing.release(isTaken ? 1 : 0);
        }
    }

    private static InterruptedIOException closing() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the control closes");
    }

    private static void send(HttpExchange exchange, Answer answer) throws IOException {
        Answers.forbidCachingAndSniffing(exchange);
        exchange.setHeader("Cross-Origin-Resource-Policy", "same-origin");
        exchange.setHeader("Connection", "close");
        exchange.send(answer.status(), "application/json", answer.json().toBytes());
    }

    private Answer answer(HttpExchange exchange, ListingTurn turn) throws IOException {
        if (!hosts.contain(exchange.host())) {
            return Answer.error(421, "The name in Host is unknown here. " + KnownHosts.adviceFor(exchange.host()));
        }
        String site = exchange.header("Sec-Fetch-Site");
        if (exchange.header("Origin") != null || (site != null && !site.equals("none"))) {
            return Answer.error(403, "web pages cannot use the control for tests");
        }
        try {
            return route(exchange, turn, Patience.result(routes, Patience.USUAL, "the brokers are still starting"));
        } catch (WrongArgumentException e) {
            return new Answer(400, new JsonObject().put("field", e.field()).put("error", e.getMessage()));
        } catch (HttpRefusal e) {
            return Answer.error(e.status(), e.getMessage());
        } catch (IllegalStateException e) {
            return Answer.error(409, e.getMessage());
        } catch (NotYetException | AssertionError e) {
            return Answer.error(504, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("A request to the control for tests failed", e);
            return Answer.error(500, "the call failed; the broker's log says why");
        }
    }

    private Answer route(HttpExchange exchange, ListingTurn turn, Routes offered) throws IOException {
        if (exchange.isProbe()) {
            return new Answer(200, new JsonObject());
        }
        String path = exchange.uri().getRawPath();
        List<Route> atPath = offered.all().stream()
                .filter(route -> route.variables(path).isPresent())
                .toList();
        if (atPath.isEmpty()) {
            return Answer.error(404, "there is no such call; GET / lists them");
        }
        for (Route route : atPath) {
            if (route.method().equals(exchange.method())) {
                Map<String, Object> body = body(exchange);
                if (route.path().equals(Routes.RECORDS)) {
                    turn.take();
                }
                return new Answer(200, call(route, path, body));
            }
        }
        String allowed = atPath.stream().map(Route::method).collect(Collectors.joining(", "));
        exchange.setHeader("Allow", allowed);
        return Answer.error(405, "this path takes only " + allowed);
    }

    private JsonObject call(Route route, String path, Map<String, Object> body) throws IOException {
        try {
            return calls.submit(() -> route.call(path, body)).get();
        } catch (InterruptedException | RejectedExecutionException e) {
            throw closing();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) e.getCause();
        }
    }

    private static Map<String, Object> body(HttpExchange exchange) throws IOException {
        if (exchange.uri().getRawQuery() != null) {
            throw new WrongArgumentException("query", "is not read; give the values as JSON in the body");
        }
        byte[] bytes = bytesOfBody(exchange);
        if (bytes.length == 0) {
            return Map.of();
        }
        String type = exchange.header("Content-Type");
        if (type == null || !JSON_TYPE.matcher(type).matches()) {
            throw new WrongArgumentException("Content-Type", "must be application/json");
        }
        try {
            // A body from a file may begin with a byte order mark.
            return Json.object(new String(bytes, StandardCharsets.UTF_8).replaceFirst("^\\x{FEFF}", ""));
        } catch (Json.InvalidJsonException e) {
            throw new WrongArgumentException("body", "must be one JSON object in UTF-8, with each field once");
        }
    }

    private static byte[] bytesOfBody(HttpExchange exchange) throws IOException {
        try {
            return exchange.body(BODY_BYTES_MAX);
        } catch (HttpRefusal e) {
            if (e.status() == HttpRefusal.BODY_TOO_LARGE) {
                throw new WrongArgumentException("body", "must have at most " + BODY_BYTES_MAX + " bytes");
            }
            throw e;
        }
    }

    /** Stops serving, and interrupts the calls that wait. */
    @Override
    public void close() {
        listener.close();
        calls.shutdownNow();
    }
}
