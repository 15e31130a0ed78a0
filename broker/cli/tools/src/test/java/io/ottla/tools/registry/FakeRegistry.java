package io.ottla.tools.registry;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ottla.registry.TestRegistry;
import io.ottla.registry.rest.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server on loopback with canned answers. Any other path gets status 404, or goes to a real core. */
public final class FakeRegistry implements AutoCloseable {
    private record Canned(int status, String body) {}

    private final HttpServer server;
    private final Map<String, Canned> answers = new ConcurrentHashMap<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<String> logins = new CopyOnWriteArrayList<>();
    private volatile String requiredLogin;
    private volatile TestRegistry core;

    public FakeRegistry() {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    public FakeRegistry(InetSocketAddress address) {
        try {
            server = HttpServer.create(address, 0);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        server.createContext("/", this::handle);
        server.start();
        answer("/schemas/types", 200, "['AVRO']");
    }

    /** @param body apostrophes stand for quotes. For a redirect, it is the target */
    public void answer(String address, int status, String body) {
        answers.put(address, new Canned(status, body.replace('\'', '"')));
    }

    public FakeRegistry backedBy(TestRegistry real) {
        core = real;
        return this;
    }

    public void require(String authorization) {
        requiredLogin = authorization;
    }

    public List<String> asked() {
        return asked;
    }

    /** The header Authorization of each request, or "none". */
    List<String> logins() {
        return logins;
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public static RegistryClient client(String urls, Map<String, String> settings) {
        return new RegistryClient(
                RegistrySettings.of(Optional.of(urls), settings), Duration.ofSeconds(60), Duration.ZERO);
    }

    private void handle(HttpExchange exchange) throws IOException {
        String login = Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), "none");
        asked.add(exchange.getRequestURI().toString());
        logins.add(login);
        Canned canned = requiredLogin == null || requiredLogin.equals(login)
                ? answers.getOrDefault(asked.getLast(), otherAnswer(exchange))
                : new Canned(401, "{}");
        try (exchange) {
            byte[] body = canned.body().getBytes(StandardCharsets.UTF_8);
            if (canned.status() == 302) {
                exchange.getResponseHeaders().set("Location", canned.body());
            }
            // A kept connection would delay each answer by Nagle's algorithm.
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(canned.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Canned otherAnswer(HttpExchange exchange) throws IOException {
        if (core == null) {
            return new Canned(404, "{\"message\":\"not found\"}");
        }
        Response response = core.send(
                exchange.getRequestMethod() + " " + exchange.getRequestURI(),
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        return new Canned(response.status(), response.body());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
