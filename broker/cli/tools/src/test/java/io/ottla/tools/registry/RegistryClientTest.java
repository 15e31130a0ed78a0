package io.ottla.tools.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requests to a registry that fails, redirects or wants a login. */
@Timeout(120)
class RegistryClientTest {
    private static final Map<String, String> SASL = Map.of(
            "bootstrap.servers", "127.0.0.1:9",
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "SCRAM-SHA-256",
            "sasl.jaas.config", "ScramLoginModule required username=\"a\" password=\"b\";");

    @AutoClose
    private final FakeRegistry registry = new FakeRegistry();

    @AutoClose
    private final FakeRegistry other = new FakeRegistry();

    @Test
    void theBrokersLoginIsSentOnlyToARegistryThatAsksForOne() {
        registry.require("Basic YTpi");
        RegistryClient client = FakeRegistry.client(registry.url(), SASL);

        client.check();
        client.check();
        FakeRegistry.client(other.url(), SASL).check();

        assertThat(registry.logins()).containsExactly("none", "Basic YTpi", "Basic YTpi");
        assertThat(other.logins()).containsExactly("none");
    }

    @Test
    void theBrokersTokenIsSentOnlyToARegistryThatAsksForOne() {
        registry.require("Bearer another");
        Map<String, String> oauth = Map.of(
                "bootstrap.servers", "127.0.0.1:9",
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "OAUTHBEARER",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
                                + " unsecuredLoginStringClaim_sub=\"ann\";");

        assertThatThrownBy(FakeRegistry.client(registry.url(), oauth)::check).hasMessageContaining("refuses the login");
        FakeRegistry.client(other.url(), oauth).check();

        assertThat(registry.logins()).hasSize(2).startsWith("none");
        String claims = registry.logins().getLast().replaceFirst("Bearer [^.]+[.](.+)[.]", "$1");
        assertThat(Base64.getUrlDecoder().decode(claims)).asString().contains("\"sub\":\"ann\"");
        assertThat(other.logins()).containsExactly("none");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void aServerThatClosesEachConnectionGetsAdviceOnTls(String scheme) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> closeEachConnection(server));
            RegistryClient client = FakeRegistry.client(scheme + "://127.0.0.1:" + server.getLocalPort(), Map.of());

            assertThatThrownBy(client::check)
                    .hasMessageContaining("ssl.truststore.location")
                    .hasMessageNotContaining("--schemas");
        }
    }

    private static void closeEachConnection(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket connection = server.accept()) {
                connection.shutdownOutput();
                connection.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException ended) {
                // The client has reset its connection, or the test is over.
            }
        }
    }

    @Test
    void aRefusedLoginIsTriedOnce() {
        registry.require("Bearer right");
        var settings = Map.of("schema.registry.url", registry.url(), "bearer.auth.token", "wrong");

        assertThatThrownBy(() -> FakeRegistry.client(registry.url(), settings).get("/schemas/types"))
                .hasMessageContaining("refuses the login");
        assertThat(registry.logins()).containsExactly("Bearer wrong");
    }

    @Test
    void aRedirectIsNotFollowed() {
        registry.answer("/schemas/types", 302, other.url() + "/schemas/types");

        assertThatThrownBy(FakeRegistry.client(registry.url(), Map.of())::check)
                .hasMessageContaining("redirects are not followed");
        assertThat(other.asked()).isEmpty();
    }

    @Test
    void theNextServerStandsInForOneThatFails() {
        registry.answer("/schemas/types", 500, "{}");
        RegistryClient client = FakeRegistry.client(registry.url() + "," + other.url(), Map.of());

        client.check();
        client.check();

        assertThat(registry.asked()).hasSize(1);
        assertThat(other.asked()).hasSize(2);
    }

    @Test
    void aRegistryThatFailsLaterIsNotTakenForMissing() {
        registry.answer("/subjects", 500, "{}");
        RegistryClient client = FakeRegistry.client(registry.url(), Map.of());
        client.check();

        assertThatThrownBy(() -> client.get("/subjects"))
                .hasMessage("the schema registry fails at " + registry.url() + " (status 500)");
    }

    @Test
    void anotherServiceIsNamed() {
        registry.answer("/schemas/types", 200, "<html>");

        assertThatThrownBy(FakeRegistry.client(registry.url(), Map.of())::check)
                .hasMessageStartingWith(registry.url() + " is no schema registry");
    }

    @Test
    void aSilentServerIsGivenUp() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "http://127.0.0.1:" + silent.getLocalPort();
            RegistrySettings settings = RegistrySettings.of(Optional.of(url), Map.of());

            assertThatThrownBy(new RegistryClient(settings, Duration.ofMillis(50), Duration.ZERO)::check)
                    .hasMessageContainingAll("no schema registry responds at " + url, "timed out", "with --schemas");
        }
    }
}
