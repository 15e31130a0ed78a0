package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.security.oauth.TestIssuer;
import io.ottla.broker.security.sasl.BearerLogin;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.security.sasl.TestTokens;
import io.ottla.testkit.Await;
import io.ottla.wire.message.CreateDelegationTokenRequest;
import io.ottla.wire.message.CreateDelegationTokenResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which tokens the registry and the console take. */
@Timeout(120)
@Tag("full")
class BearerTokensTest {
    private static final long HOUR_MS = 3_600_000;

    @TempDir
    private Path folder;

    private TestTokens tokens;

    @BeforeEach
    void makeIssuer() throws Exception {
        tokens = new TestTokens(folder);
    }

    private Settings.Builder settings(String mechanisms) {
        return GuardedBroker.settings("SASL_PLAINTEXT", tokens.settings())
                .set("sasl.enabled.mechanisms", mechanisms)
                .set(
                        "listener.name.ext.plain.sasl.jaas.config",
                        SaslMechanism.PLAIN.moduleClass() + " required user_admin=secret;");
    }

    /** Tokens of the super user, by the reason for which each is refused. */
    private Map<String, String> wrongTokens() throws Exception {
        String claims = TestTokens.claims("admin");
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String unsigned = base64.encodeToString("{\"alg\":\"none\"}".getBytes(StandardCharsets.UTF_8)) + "."
                + base64.encodeToString(claims.getBytes(StandardCharsets.UTF_8)) + ".";
        return Map.of(
                "it has expired",
                tokens.signed(TestIssuer.claims("admin", System.currentTimeMillis() - 2 * HOUR_MS, HOUR_MS)),
                "it is from another issuer",
                tokens.signed(claims.replace(TestIssuer.NAME, "https://other.test")),
                "it is for another audience",
                tokens.signed(claims.replace(TestIssuer.AUDIENCE, "shop")),
                "its signature is of a kind that is not accepted",
                unsigned,
                "its signature is wrong",
                new TestTokens(folder).of("admin"),
                "it is no JSON Web Token",
                "Zm9yZWlnbi10b2tlbg",
                "one word",
                tokens.of("admin") + " more");
    }

    @Test
    void aWrongTokenGetsNothing() throws Exception {
        try (Ottla broker = Ottla.start(settings("OAUTHBEARER").build());
                LogLines log = new LogLines("io.ottla")) {
            RegistryClient nobody = RegistryClient.of(broker);
            Map<String, String> wrong = wrongTokens();
            wrong.forEach((reason, token) -> {
                RegistryClient client = nobody.withToken(token);
                assertThat(client.register("a", "a")).startsWith("401 ").contains(reason);
                assertThat(GuardedBroker.atConsole(broker, client).get("/api/topics"))
                        .startsWith("401 ")
                        .contains(reason);
            });

            RegistryClient admin = nobody.withToken(tokens.of("admin"));
            assertThat(admin.get("/subjects")).isEqualTo("200 []");
            assertThat(GuardedBroker.atConsole(broker, admin).get("/api/topics"))
                    .startsWith("200 ");
            assertThat(log.everything()).contains("Refused the login").doesNotContain(wrong.values());
        }
    }

    @ParameterizedTest
    @CsvSource({"OAUTHBEARER, Bearer", "'OAUTHBEARER,PLAIN', Basic"})
    void aBrowserIsAskedForAPasswordOnlyIfOneCanHelp(String mechanisms, String scheme) {
        try (Ottla broker = Ottla.start(settings(mechanisms).build())) {
            RegistryClient nobody = RegistryClient.of(broker);

            assertThat(nobody.exchange("GET", "/subjects", "").headers().firstValue("WWW-Authenticate"))
                    .hasValueSatisfying(challenge -> assertThat(challenge).startsWith(scheme + " "));
            assertThat(nobody.as("admin", "secret").get("/subjects"))
                    .startsWith(scheme.equals("Basic") ? "200" : "401");
        }
    }

    @Test
    void aListenerWithoutOauthTakesNoToken() {
        try (Ottla broker = Ottla.start(settings("PLAIN").build())) {
            assertThat(RegistryClient.of(broker).withToken(tokens.of("admin")).get("/subjects"))
                    .startsWith("401 ");
        }
    }

    /** The issuer holds its keys back until a user with a password has been served. */
    @Test
    void aTokenThatWaitsForTheIssuerDelaysNobodyElse() throws Exception {
        CompletableFuture<Void> published = new CompletableFuture<>();
        HttpServer issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/keys", exchange -> {
            try (exchange) {
                published.join();
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(tokens.keySet().getBytes(StandardCharsets.UTF_8));
            }
        });
        issuer.start();
        Settings settings = settings("OAUTHBEARER,PLAIN")
                .set("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "1")
                .set(
                        "sasl.oauthbearer.jwks.endpoint.url",
                        "http://127.0.0.1:" + issuer.getAddress().getPort() + "/keys")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            RegistryClient nobody = RegistryClient.of(broker);
            RegistryClient withToken = nobody.withToken(tokens.of("admin"));
            var waiting = CompletableFuture.supplyAsync(() -> withToken.get("/subjects"), Thread::startVirtualThread);

            assertThat(nobody.as("admin", "secret").get("/subjects")).isEqualTo("200 []");
            published.complete(null);

            waiting.join();
            Await.until(() -> withToken.get("/subjects").equals("200 []"));
        } finally {
            published.complete(null);
            issuer.stop(0);
        }
    }

    /** Takes the opaque token {@code of-NAME}. */
    public static final class OpaqueTokens implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public void handle(Callback[] callbacks) {
            if (callbacks[0] instanceof OAuthBearerValidatorCallback asked) {
                String token = asked.tokenValue();
                if (token.startsWith("of-")) {
                    long endMs = System.currentTimeMillis() + HOUR_MS;
                    asked.token(new Token(token, endMs, token.substring(3), null, Set.of()));
                } else {
                    asked.error("invalid_token", null, null);
                }
            }
        }

        @Override
        public void close() {}
    }

    private record Token(String value, long lifetimeMs, String principalName, Long startTimeMs, Set<String> scope)
            implements OAuthBearerToken {}

    @Test
    void aPlugInOfTheListenerChecksTheTokens() {
        Settings settings = settings("OAUTHBEARER")
                .set("listener.name.ext.oauthbearer.sasl.server.callback.handler.class", OpaqueTokens.class.getName())
                .set(
                        "listener.name.ext.oauthbearer.sasl.jaas.config",
                        SaslMechanism.OAUTHBEARER.moduleClass() + " required;")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            RegistryClient nobody = RegistryClient.of(broker);

            assertThat(nobody.withToken("of-admin").register("a", "a")).startsWith("200 ");
            assertThat(nobody.withToken("of-alice").register("a", "a")).startsWith("403 ");
            assertThat(nobody.withToken(tokens.of("admin")).register("a", "a")).startsWith("401 ");
            assertThat(GuardedBroker.atConsole(broker, nobody.withToken("of-admin"))
                            .get("/api/topics"))
                    .startsWith("200 ");
        }
    }

    @Test
    void aDelegationTokenIsANameAndAPassword() throws Exception {
        Settings settings = settings("OAUTHBEARER,SCRAM-SHA-256")
                .set("delegation.token.secret.key", "secret of the cluster")
                .build();
        try (Ottla broker = Ottla.start(settings);
                BrokerConnection admin = BrokerConnection.to(
                        GuardedBroker.address(broker, 1),
                        socket -> socket,
                        Optional.of(new BearerLogin(tokens.of("admin"))),
                        60_000)) {
            var made = admin.ask(
                    1, new CreateDelegationTokenRequest().maxLifetimeMs(HOUR_MS), CreateDelegationTokenResponse.class);
            String secret = StandardCharsets.UTF_8
                    .decode(Base64.getEncoder().encode(made.hmac()))
                    .toString();
            RegistryClient nobody = RegistryClient.of(broker);

            assertThat(nobody.as(made.tokenId(), secret).register("a", "a")).startsWith("200 ");
            assertThat(nobody.as(made.tokenId(), "wrong").register("a", "a")).startsWith("401 ");
            // The limits of the console count by this name, and a user may have any number of tokens.
            String form = "{\"name\":\"" + made.tokenId() + "\",\"password\":\"" + secret + "\"}";
            assertThat(GuardedBroker.atConsole(broker, nobody)
                            .with("X-Ottla-Console", "1")
                            .send("POST", "/login", form))
                    .isEqualTo("200 {\"user\":\"admin\"}");
        }
    }
}
