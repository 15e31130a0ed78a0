package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.security.oauth.TestIssuer;
import io.ottla.broker.security.sasl.SaslServer.Step;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Random;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an issuer that has a private authority, asks for a certificate, and decodes secrets as RFC 6749 says. */
@Tag("full")
@Timeout(120)
class PrivateIssuerTest {
    private static final String ENCODE = "sasl.oauthbearer.header.urlencode";

    private static HttpsServer server;
    private static String token;
    private static Path keys;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        TestIssuer issuer = new TestIssuer().withCurveKey("k", "secp256r1");
        token = issuer.sign("ES256", "k", TestIssuer.claims("alice", System.currentTimeMillis(), 3_600_000));
        keys = new TestStores(folder).keys("issuer");
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context()) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                parameters.setNeedClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        });
        server.createContext("/keys", exchange -> answer(exchange, 200, issuer.keySet()));
        server.createContext("/token", exchange -> {
            String basic =
                    exchange.getRequestHeaders().getFirst("Authorization").substring("Basic ".length());
            String login = URLDecoder.decode(new String(Base64.getDecoder().decode(basic), UTF_8), UTF_8);
            answer(exchange, login.equals("node:a+b") ? 200 : 401, "{\"access_token\":\"" + token + "\"}");
        });
        server.start();
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    private static SSLContext context() throws Exception {
        char[] password = TestStores.PASSWORD.toCharArray();
        KeyStore store = KeyStore.getInstance(keys.toFile(), password);
        KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
        own.init(store, password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(status, text.length());
        exchange.getResponseBody().write(text.getBytes(UTF_8));
        exchange.close();
    }

    private static String stores() {
        String store = " ssl.%1$s.location=\"%2$s\" ssl.%1$s.password=\"%3$s\"";
        return store.formatted("keystore", keys, TestStores.PASSWORD)
                + store.formatted("truststore", keys, TestStores.PASSWORD);
    }

    private static LoginSettings settings(String options) {
        String address = "https://127.0.0.1:" + server.getAddress().getPort();
        return LoginSettings.forTokens(address + "/keys")
                .set("sasl.oauthbearer.token.endpoint.url", address + "/token")
                .set("sasl.login.read.timeout.ms", "60000")
                .options(SaslMechanism.OAUTHBEARER, "clientId=node clientSecret=\"a+b\" " + options);
    }

    private static byte[] firstMessageOfNode(LoginSettings settings) throws Exception {
        ClientLogin login = settings.ofNode(SaslMechanism.OAUTHBEARER);
        try {
            login.prepare();
            return login.client(new Random(1)).begin();
        } finally {
            login.stop();
        }
    }

    @Test
    void theKeysAreFetchedWithTheStoresOfTheOptions() {
        assertThat(settings(stores()).logIn(token, System.currentTimeMillis())).isInstanceOf(Step.LoggedIn.class);
    }

    @Test
    void withoutATrustStoreTheLogNamesTheOption() {
        try (LogLines log = new LogLines("io.ottla.broker.security")) {
            assertThat(settings("").logIn(token, System.currentTimeMillis())).isInstanceOf(Step.Refused.class);
            assertThat(log.everything()).contains("ssl.truststore.location");
        }
    }

    @Test
    void aNodeGetsItsTokenWithTheStoresAndAnEncodedSecret() throws Exception {
        assertThat(firstMessageOfNode(settings(stores()).set(ENCODE, "true")))
                .asString(UTF_8)
                .contains(token);
    }

    @Test
    void theRefusalOfASecretWithSpecialCharactersNamesTheSwitch() {
        try (LogLines log = new LogLines("io.ottla.broker.security")) {
            assertThatThrownBy(() -> firstMessageOfNode(settings(stores())))
                    .isInstanceOf(SaslClient.LoginException.class);
            assertThat(log.everything()).contains(ENCODE + "=true").doesNotContain("a+b");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl.truststore.location", "ssl.truststore.password", "ssl.trustore.location"})
    void aWrongOptionStopsTheStart(String option) {
        assertThatThrownBy(settings(stores() + " " + option + "=wrong")::ofClients)
                .hasMessageContainingAll(option, "sasl.jaas.config");
    }
}
