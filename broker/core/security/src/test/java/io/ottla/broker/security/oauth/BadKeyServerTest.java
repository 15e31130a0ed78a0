package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.ottla.broker.security.oauth.TokenResult.Valid;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests tokens that are signed with unknown keys, and an issuer whose server for keys does not answer. */
// An interrupt does not end a hanging read. With a separate thread, the test still fails after the timeout.
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("full")
class BadKeyServerTest {
    private static final long HOUR = 3_600_000;
    private static final long NOW = 1_800_000_000_000L;
    private static final String UNKNOWN_KEY = "the key of its signature is unknown";

    private static TestIssuer issuer;

    /** A token that is signed with a key that the server does not have. */
    private static String stranger;

    private final AtomicInteger requests = new AtomicInteger();

    @BeforeAll
    static void makeKeys() throws Exception {
        issuer = new TestIssuer().withRsaKey("known");
        stranger = new TestIssuer().withRsaKey("unknown").token("unknown", "alice", NOW, HOUR);
    }

    private static HttpServer serve(HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/keys", handler);
        server.start();
        return server;
    }

    private static TokenUsers users(HttpServer server, long pauseMs) {
        JwtRules rules = new JwtRules(Optional.of(TestIssuer.NAME), List.of(TestIssuer.AUDIENCE), "sub", 30);
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/keys");
        return new TokenUsers(new TokenSettings(Optional.of(address), IssuerTls.OF_JAVA, rules, HOUR, pauseMs));
    }

    @Test
    void manyTokensWithUnknownKeysCauseOneRequestInAPause() throws Exception {
        byte[] keys = issuer.keySet().getBytes(UTF_8);
        HttpServer server = serve(exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(200, keys.length);
            exchange.getResponseBody().write(keys);
            exchange.close();
        });
        try {
            TokenUsers users = users(server, HOUR);
            for (int i = 0; i < 100; i++) {
                assertThat(users.check(stranger, NOW)).hasFieldOrPropertyWithValue("why", UNKNOWN_KEY);
            }
            assertThat(users.check(issuer.token("known", "alice", NOW, HOUR), NOW))
                    .isInstanceOf(Valid.class);
            assertThat(requests).hasValue(1);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void knownKeysAreUsedWhileTheServerHangs() throws Exception {
        byte[] keys = issuer.keySet().getBytes(UTF_8);
        CountDownLatch hangs = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        HttpServer server = serve(exchange -> {
            if (requests.incrementAndGet() > 1) {
                hangs.countDown();
                awaitQuietly(end);
            }
            exchange.sendResponseHeaders(200, keys.length);
            exchange.getResponseBody().write(keys);
            exchange.close();
        });
        try {
            TokenUsers users = users(server, 0);
            String token = issuer.token("known", "alice", NOW, HOUR);
            assertThat(users.check(token, NOW)).isInstanceOf(Valid.class);

            CompletableFuture<TokenResult> waiting = CompletableFuture.supplyAsync(
                    () -> users.check(stranger, NOW), task -> Thread.ofVirtual().start(task));
            hangs.await();
            assertThat(users.check(token, NOW)).isInstanceOf(Valid.class);
            assertThat(waiting).isNotDone();

            end.countDown();
            assertThat(waiting.join()).hasFieldOrPropertyWithValue("why", UNKNOWN_KEY);
        } finally {
            end.countDown();
            server.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK\r\n", "HTTP/1.1 200 OK\r\n\r\n"})
    void anEndlessAnswerIsGivenUp(String start) throws Exception {
        try (EndlessServer endless = new EndlessServer(start)) {
            URI address = URI.create(endless.address("/keys"));

            assertThat(new JwtKeySource(address, IssuerTls.OF_JAVA, 0, 300)
                            .newerThan(JwtKeys.NONE)
                            .isEmpty())
                    .isTrue();
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
