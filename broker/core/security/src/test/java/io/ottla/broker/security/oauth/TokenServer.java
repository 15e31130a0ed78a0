package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * For tests: an OAuth server on the loopback address. It gives tokens to one client, and publishes the keys that verify
 * the tokens.
 */
public final class TokenServer implements AutoCloseable {
    public static final String ID = "node";
    public static final String SECRET = "hunter2";
    public static final String SCOPE = "a b&c";

    private static final String LOGIN =
            "Basic " + Base64.getEncoder().encodeToString((ID + ":" + SECRET).getBytes(UTF_8));

    private final TestIssuer issuer = new TestIssuer();
    private final HttpServer server;
    private final long lifeMs;
    private final AtomicInteger given = new AtomicInteger();
    private final AtomicInteger toRefuse = new AtomicInteger();

    /** @param lifeMs how long each token is valid */
    public TokenServer(long lifeMs) throws IOException, GeneralSecurityException {
        this.lifeMs = lifeMs;
        issuer.withRsaKey("k");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/keys", exchange -> answer(exchange, 200, issuer.keySet()));
        server.createContext("/token", this::giveToken);
        server.start();
    }

    /** The address of the keys. */
    public String keys() {
        return address("/keys");
    }

    /** The address of the token endpoint. */
    public String tokens() {
        return address("/token");
    }

    String address(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    /** The number of tokens that were given so far. */
    public int given() {
        return given.get();
    }

    /** Answers the next {@code requests} valid requests for a token with status 503. */
    public void refuse(int requests) {
        toRefuse.set(requests);
    }

    /** A token of the server's only client. */
    public String token(long forMs) {
        try {
            return issuer.token("k", ID, System.currentTimeMillis(), forMs);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private void giveToken(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        if (!LOGIN.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            answer(exchange, 401, "{\"error\":\"invalid_client\",\"error_description\":\"" + SECRET + "\"}");
        } else if (!exchange.getRequestMethod().equals("POST")
                || !body.equals("grant_type=client_credentials&scope=a+b%26c")) {
            answer(exchange, 400, "{\"error\":\"invalid_request\"}");
        } else if (toRefuse.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            answer(exchange, 503, "");
        } else {
            given.incrementAndGet();
            answer(exchange, 200, "{\"token_type\":\"Bearer\",\"access_token\":\"" + token(lifeMs) + "\"}");
        }
    }

    /** Adds a page with this answer. */
    void publish(String path, int status, String answer) {
        server.createContext(path, exchange -> answer(exchange, status, answer));
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        // Clients use this header only if the status is a redirect.
        exchange.getResponseHeaders().set("Location", "/token");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
