package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.security.oauth.TestIssuer;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests logins with OAuth tokens. A server on the loopback address publishes the keys that verify the tokens. */
@Timeout(120)
@Tag("full")
class OauthListenerTest {
    private static final int AUTHENTICATE = 2;
    private static final int METADATA = 12;
    private static final long HOUR = 3_600_000;

    /** The issuer holds its first answer back until a login has been sent. */
    private static final CompletableFuture<Void> PUBLISHED = new CompletableFuture<>();

    private static TestIssuer issuer;
    private static HttpServer keys;
    private static Ottla broker;

    @BeforeAll
    static void start() throws Exception {
        issuer = new TestIssuer().withRsaKey("k");
        keys = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        keys.createContext("/keys", exchange -> {
            byte[] set = issuer.keySet().getBytes(UTF_8);
            PUBLISHED.join();
            exchange.sendResponseHeaders(200, set.length);
            exchange.getResponseBody().write(set);
            exchange.close();
        });
        keys.start();
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "OAUTHBEARER")
                .set(
                        "sasl.oauthbearer.jwks.endpoint.url",
                        "http://127.0.0.1:" + keys.getAddress().getPort() + "/keys")
                .set("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "1")
                .set("sasl.oauthbearer.expected.issuer", TestIssuer.NAME)
                .set("sasl.oauthbearer.expected.audience", TestIssuer.AUDIENCE)
                .build());
        try (FrameClient client = connect()) {
            client.send(handshake(1));
            client.read();
            client.send(authenticate(2, message(token("first", HOUR))));
            client.send(metadata(3));
            PUBLISHED.complete(null);
            assertThat(answer(client, 2).errorCode())
                    .as("a login that waits for the first keys")
                    .isZero();
            assertThat(Calls.response(client.read(), ApiKey.METADATA, METADATA, 3, MetadataResponse::read)
                            .brokers())
                    .hasSize(1);
        }
    }

    @AfterAll
    static void stop() {
        PUBLISHED.complete(null);
        if (broker != null) {
            broker.close();
        }
        keys.stop(0);
    }

    @Test
    void aClientOfKafkaLogsInWithItsToken() throws Exception {
        Map<String, Object> client = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.jaas.config",
                SaslMechanism.OAUTHBEARER.moduleClass() + " required;",
                "sasl.login.callback.handler.class",
                Tokens.class.getName());
        try (Admin admin = Admin.create(client)) {
            assertThat(admin.describeCluster().nodes().get(60, TimeUnit.SECONDS))
                    .hasSize(1);
        }
    }

    /** The broker first sends a status. The client answers with a byte 1. Then the broker sends the error. */
    @Test
    void aWrongTokenIsAnsweredWithItsStatusAndThenRefused() throws Exception {
        try (FrameClient client = connect()) {
            SaslAuthenticateResponse status = logIn(client, message(token("alice", -HOUR)));
            assertThat(status.errorCode()).isZero();
            assertThat(UTF_8.decode(status.authBytes()).toString()).isEqualTo("{\"status\":\"invalid_token\"}");

            client.send(authenticate(3, "\1"));
            SaslAuthenticateResponse refusal = answer(client, 3);
            assertThat(refusal.errorCode()).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
            assertThat(refusal.errorMessage()).endsWith("the token is not accepted: it has expired");
            assertThat(client.isClosedByBroker()).isTrue();
        }
    }

    @Test
    void aMessageWithoutATokenIsRefused() throws Exception {
        String token = token("alice", HOUR);
        for (String wrong : List.of("", "n,,", "n,,\1\1", "n,,\1auth=Bearer " + token, "p,,\1auth=Bearer x\1\1")) {
            try (FrameClient client = connect()) {
                assertThat(logIn(client, wrong).errorCode()).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
            }
        }
        try (FrameClient client = connect()) {
            SaslAuthenticateResponse other = logIn(client, "n,a=bob,\1auth=Bearer " + token + "\1\1");
            assertThat(other.authBytes().remaining())
                    .as("the status that refuses alice's token for bob")
                    .isPositive();
        }
        try (FrameClient client = connect()) {
            SaslAuthenticateResponse same = logIn(client, "n,a=alice,\1auth=Bearer " + token + "\1scope=x\1\1");
            assertThat(same.sessionLifetimeMs()).isBetween(1L, HOUR);
        }
    }

    @Test
    void aSessionEndsWithItsTokenUnlessTheClientHasANewOne() throws Exception {
        try (FrameClient client = connect()) {
            assertThat(logIn(client, message(token("alice", 1))).sessionLifetimeMs())
                    .isEqualTo(1000);
            assertThat(logIn(client, message(token("alice", HOUR))).sessionLifetimeMs())
                    .isGreaterThan(1000);
        }
        try (FrameClient client = connect()) {
            logIn(client, message(token("alice", 1)));
            SaslAuthenticateResponse other = logIn(client, message(token("bob", HOUR)));
            assertThat(other.errorMessage()).endsWith("a connection cannot change its user");
        }
        try (FrameClient client = connect()) {
            logIn(client, message(token("alice", 1)));
            boolean isOpen = true;
            while (isOpen) {
                client.send(metadata(3));
                isOpen = !client.isClosedByBroker();
                if (isOpen) {
                    SaslListenerTest.skipRestOfAnswer(client);
                }
            }
        }
    }

    /** Gives Kafka's client a token. */
    public static final class Tokens implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public void handle(Callback[] callbacks) {
            for (Callback callback : callbacks) {
                if (callback instanceof OAuthBearerTokenCallback wanted) {
                    wanted.token(new Token(token("alice", HOUR), System.currentTimeMillis()));
                }
            }
        }

        @Override
        public void close() {}
    }

    private record Token(String value, long lifetimeMs, String principalName, Long startTimeMs, Set<String> scope)
            implements OAuthBearerToken {
        Token(String value, long nowMs) {
            this(value, nowMs + HOUR, "alice", nowMs, Set.of());
        }
    }

    private static String token(String user, long lifeMs) {
        try {
            return issuer.token("k", user, System.currentTimeMillis(), lifeMs);
        } catch (java.security.GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String message(String token) {
        return "n,,\1auth=Bearer " + token + "\1\1";
    }

    private static FrameClient connect() throws IOException {
        return new FrameClient(
                new InetSocketAddress("localhost", broker.endpoints().getFirst().port()));
    }

    private static SaslAuthenticateResponse logIn(FrameClient client, String message) throws IOException {
        client.send(handshake(1));
        client.read();
        client.send(authenticate(2, message));
        return answer(client, 2);
    }

    private static SaslAuthenticateResponse answer(FrameClient client, int correlation) throws IOException {
        return Calls.response(
                client.read(), ApiKey.SASL_AUTHENTICATE, AUTHENTICATE, correlation, SaslAuthenticateResponse::read);
    }

    private static byte[] handshake(int correlation) {
        return Calls.request(
                ApiKey.SASL_HANDSHAKE, 1, correlation, new SaslHandshakeRequest().mechanism("OAUTHBEARER"));
    }

    private static byte[] authenticate(int correlation, String message) {
        return Calls.request(
                ApiKey.SASL_AUTHENTICATE,
                AUTHENTICATE,
                correlation,
                new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(message.getBytes(UTF_8))));
    }

    private static byte[] metadata(int correlation) {
        return Calls.request(ApiKey.METADATA, METADATA, correlation, new MetadataRequest().topics(null));
    }
}
