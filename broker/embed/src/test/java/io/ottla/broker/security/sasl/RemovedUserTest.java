package io.ottla.broker.security.sasl;

import static io.ottla.broker.security.sasl.SaslMechanism.SCRAM_SHA_256;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.peer.client.ScramCredentials.Password;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.message.CreateDelegationTokenRequest;
import io.ottla.wire.message.CreateDelegationTokenResponse;
import io.ottla.wire.message.ExpireDelegationTokenRequest;
import io.ottla.wire.message.ExpireDelegationTokenResponse;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a node with default settings locks a removed user out. Its nodes log in to each other by SCRAM. */
@Timeout(120)
@Tag("full")
class RemovedUserTest {
    private static final int CLIENTS = 0;
    private static final int NODES = 1;
    private static final int ADMINS = 2;

    private static Ottla broker;
    private static BrokerConnection admin;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        String quorum = "localhost:" + FreePorts.pick();
        broker = Ottla.start(Settings.builder()
                .data(data)
                .set("controller.quorum.voters", "1@" + quorum)
                .set(
                        "listeners",
                        "CLIENTS://localhost:0,NODES://localhost:0,ADMINS://localhost:0,CONTROLLER://" + quorum)
                .set(
                        "listener.security.protocol.map",
                        "CLIENTS:SASL_PLAINTEXT,NODES:SASL_PLAINTEXT,ADMINS:PLAINTEXT,CONTROLLER:PLAINTEXT")
                .set("inter.broker.listener.name", "NODES")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .set("sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-256")
                .set(
                        "listener.name.nodes.scram-sha-256.sasl.jaas.config",
                        SCRAM_SHA_256.moduleClass() + " required username=node password=secret;")
                .set("delegation.token.secret.key", "key")
                .set("ottla.schemas.listener", "localhost:0")
                .build());
        admin = BrokerConnection.plain(address(ADMINS), 60_000);
        set("node", "secret");
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @Test
    void theConnectionsOfARemovedUserEnd() throws IOException {
        set("alice", "secret");
        try (BrokerConnection atClients = logIn(CLIENTS, "alice");
                BrokerConnection atNodes = logIn(NODES, "alice")) {
            remove("alice");

            assertEnds(atClients);
            assertEnds(atNodes);
        }
    }

    @Test
    void aNewPasswordOfTheNodesEndsOnlyConnectionsAtOtherListeners() throws IOException {
        try (BrokerConnection atClients = logIn(CLIENTS, "node");
                BrokerConnection atNodes = logIn(NODES, "node")) {
            set("node", "secret");

            assertEnds(atClients);
            assertThat(ScramCredentials.all(atNodes)).isNotNull();
            assertThat(ScramCredentials.all(atNodes)).isNotNull();
        }
    }

    @Test
    void theDelegationTokensOfARemovedUserEnd() throws IOException {
        set("bob", "secret");
        try (BrokerConnection own = logIn(CLIENTS, "bob")) {
            PasswordLogin token = loginBy(createToken(own));
            try (BrokerConnection job = logIn(CLIENTS, token)) {
                remove("bob");

                assertEnds(job);
                assertThatThrownBy(() -> logIn(CLIENTS, token).close()).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void aTokenOutlastsANewPasswordButNotItsExpiry() throws IOException {
        set("carol", "secret");
        CreateDelegationTokenResponse token;
        try (BrokerConnection own = logIn(CLIENTS, "carol")) {
            token = createToken(own);
        }
        set("carol", "secret");
        try (BrokerConnection own = logIn(CLIENTS, "carol");
                BrokerConnection job = logIn(CLIENTS, loginBy(token))) {
            var expiry = new ExpireDelegationTokenRequest().hmac(token.hmac()).expiryTimePeriodMs(-1);
            assertThat(own.askOnce(BrokerCalls.ANY, expiry, ExpireDelegationTokenResponse.class)
                            .errorCode())
                    .isZero();

            assertEnds(job);
        }
    }

    @Test
    void anHttpPortRefusesAnOldPasswordAtOnce() throws IOException {
        set("dave", "secret");
        assertThat(statusAtRegistry("dave:secret")).isEqualTo(200);

        set("dave", "new");
        assertThat(statusAtRegistry("dave:secret")).isEqualTo(401);
        assertThat(statusAtRegistry("dave:new")).isEqualTo(200);

        remove("dave");
        assertThat(statusAtRegistry("dave:new")).isEqualTo(401);
    }

    private static int statusAtRegistry(String login) throws IOException {
        URI page = URI.create(broker.schemaRegistryUrl().orElseThrow() + "/schemas/types");
        var connection = (HttpURLConnection) page.toURL().openConnection();
        connection.setRequestProperty(
                "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
        return connection.getResponseCode();
    }

    /** Asks several times, since a request could overtake the end of the connection. */
    private static void assertEnds(BrokerConnection connection) {
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 1000; i++) {
                        ScramCredentials.all(connection);
                    }
                })
                .isInstanceOf(IOException.class);
    }

    private static CreateDelegationTokenResponse createToken(BrokerConnection own) throws IOException {
        var request = new CreateDelegationTokenRequest()
                .ownerPrincipalType(null)
                .ownerPrincipalName(null)
                .maxLifetimeMs(-1);
        var token = own.askOnce(BrokerCalls.ANY, request, CreateDelegationTokenResponse.class);
        assertThat(token.errorCode()).isZero();
        return token;
    }

    private static PasswordLogin loginBy(CreateDelegationTokenResponse token) {
        String hmac = StandardCharsets.US_ASCII
                .decode(Base64.getEncoder().encode(token.hmac().duplicate()))
                .toString();
        return new PasswordLogin(SCRAM_SHA_256, new Credentials(token.tokenId(), hmac), true);
    }

    private static void set(String user, String password) throws IOException {
        Password given = new Password(user, SCRAM_SHA_256.scram().orElseThrow(), password);
        assertThat(ScramCredentials.set(admin, List.of(given)).get(user).isOk()).isTrue();
    }

    private static void remove(String user) throws IOException {
        assertThat(ScramCredentials.delete(admin, user, SCRAM_SHA_256.scram().orElseThrow())
                        .isOk())
                .isTrue();
    }

    private static BrokerConnection logIn(int listener, String user) throws IOException {
        return logIn(listener, new PasswordLogin(SCRAM_SHA_256, new Credentials(user, "secret")));
    }

    private static BrokerConnection logIn(int listener, ClientLogin login) throws IOException {
        BrokerConnection connection =
                BrokerConnection.to(address(listener), socket -> socket, Optional.of(login), 60_000);
        ScramCredentials.all(connection);
        return connection;
    }

    private static InetSocketAddress address(int listener) {
        return new InetSocketAddress(
                "localhost", broker.endpoints().get(listener).port());
    }
}
