package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.security.oauth.OwnTokenSettings.Client;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a node asks an issuer for its own token over HTTPS, and the messages about wrong certificates. */
@Timeout(120)
@Tag("full")
class HttpsEndpointTest {
    private static final String KEY = "sasl.oauthbearer.token.endpoint.url";
    private static final char[] PASSWORD = TestStores.PASSWORD.toCharArray();

    private IssuerTls tls = IssuerTls.OF_JAVA;
    private HttpsServer server;

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop(0);
        }
    }

    /** Starts an issuer that uses the key in {@code used}. The node trusts only the key in {@code trusted}. */
    private String start(Path used, Path trusted) throws Exception {
        SSLContext trusting = context(trusted);
        tls = client -> client.sslContext(trusting);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context(used)));
        server.createContext("/token", exchange -> {
            exchange.getRequestBody().readAllBytes();
            byte[] answer = "{\"access_token\":\"e30.eyJleHAiOjk5OTk5OTk5OTl9.\"}".getBytes(UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        return "https://127.0.0.1:" + server.getAddress().getPort() + "/token";
    }

    private static SSLContext context(Path store) throws Exception {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD);
        }
        KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
        own.init(keys, PASSWORD);
        KeyStore certificates = KeyStore.getInstance("PKCS12");
        certificates.load(null, null);
        certificates.setCertificateEntry("issuer", keys.getCertificate("key"));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(certificates);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private OwnToken ask(String address, int timeoutMs) throws NoTokenException {
        OwnTokenSettings settings = new OwnTokenSettings(
                KEY,
                URI.create(address),
                tls,
                Optional.of(new Client("the.secret", TokenServer.ID, TokenServer.SECRET, "", false)),
                timeoutMs,
                timeoutMs,
                TokenTimesTest.DEFAULTS);
        return new TokenEndpoint(settings, settings.client().orElseThrow()).ask();
    }

    @Test
    void aTrustedIssuerGivesAToken() throws Exception {
        Path keys = new TestStores(folder).keys("issuer");

        assertThat(ask(start(keys, keys), 60_000).expiresMs()).isEqualTo(9_999_999_999_000L);
    }

    @Test
    void theErrorSaysThatTheAuthorityIsNotTrusted() throws Exception {
        TestStores stores = new TestStores(folder);
        String address = start(stores.keys("issuer"), stores.keys("other"));

        assertThatThrownBy(() -> ask(address, 60_000))
                .hasMessageContainingAll(address, KEY, "does not trust", "ssl.truststore.location");
    }

    @Test
    void aCertificateForAnotherNameIsRefused() throws Exception {
        Path keys = new TestStores(folder).keys("issuer", "-ext", "SAN=dns:other.test");
        String address = start(keys, keys);

        assertThatThrownBy(() -> ask(address, 60_000))
                .hasMessageEndingWith("No subject alternative names matching IP address 127.0.0.1 found");
    }

    /** The server sends one byte every 20 ms. Each read is in time, but the whole handshake is not. */
    @Test
    void aSlowHandshakeIsGivenUp() throws Exception {
        try (ServerSocket slow = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try (Socket client = slow.accept()) {
                    // The head of a TLS record with 16,000 bytes.
                    client.getOutputStream().write(new byte[] {22, 3, 3, 0x3e, (byte) 0x80});
                    while (true) {
                        client.getOutputStream().write(2);
                        Thread.sleep(20);
                    }
                } catch (IOException | InterruptedException e) {
                    // The client has closed the connection.
                }
            });
            String address = "https://127.0.0.1:" + slow.getLocalPort() + "/token";

            assertThatThrownBy(() -> ask(address, 300))
                    .hasMessageStartingWith(address + " (" + KEY + ") cannot be reached: no response within");
        }
    }
}
