package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSockets;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Visitor;
import io.ottla.broker.security.jaas.Credentials;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.controller.image.ConfigResource;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the logins at the HTTP ports after a dynamic change of the listener's TLS. */
@Timeout(180)
@Tag("full")
class ChangedTlsTest {
    private static final int NODE_ID = 1;

    @TempDir
    private static Path folder;

    private static TestCertificates certificates;

    @TempDir
    private Path data;

    @BeforeAll
    static void makeCertificates() throws Exception {
        certificates = new TestCertificates(folder, "node", "alice");
    }

    private Settings.Builder settings(String protocol) {
        return GuardedBroker.settings(protocol, certificates.settings())
                .data(data)
                .set("node.id", String.valueOf(NODE_ID));
    }

    private static void change(Ottla broker, String key, String value) throws IOException {
        var edits = Configs.setting(Map.of("listener.name.ext." + key, value));
        try (BrokerConnection open = BrokerConnection.plain(GuardedBroker.address(broker, 0), 60_000)) {
            var reply = Configs.change(open, ConfigResource.broker(NODE_ID), edits, false);
            assertThat(reply.isOk()).as("%s", reply).isTrue();
        }
    }

    private static RegistryClient client(Ottla broker, Optional<String> user) throws Exception {
        return certificates.clientOf(broker.schemaRegistryUrl().orElseThrow(), user);
    }

    private static void awaitRefusedHandshake(Ottla broker, Optional<String> user) {
        Await.until(() -> {
            try {
                client(broker, user).send("OPTIONS", "/", "");
                return false;
            } catch (CompletionException refused) {
                return true;
            }
        });
    }

    private static void assertConsoleNamesAlice(Ottla broker) throws Exception {
        awaitRefusedHandshake(broker, Optional.empty());
        RegistryClient alice = GuardedBroker.atConsole(broker, client(broker, Optional.of("alice")));

        assertThat(alice.get("/api/me")).contains("\"user\":\"alice\"");
        assertThat(alice.get("/api/topics")).startsWith("200 ");
    }

    @Test
    void theConsoleNamesItsUsersOnceTheListenerDemandsCertificates() throws Exception {
        try (Ottla broker = Ottla.start(settings("SSL").build())) {
            change(broker, "ssl.client.auth", "required");

            assertConsoleNamesAlice(broker);
        }
    }

    @Test
    void aBrokerWithAConsoleStartsWithAStoredDemandForCertificates() throws Exception {
        try (Ottla broker = Ottla.start(settings("SSL").build())) {
            change(broker, "ssl.client.auth", "required");
        }

        try (Ottla broker = Ottla.start(settings("SSL").build())) {
            assertConsoleNamesAlice(broker);
        }
    }

    /** Names a client by its certificate if it has one, and otherwise by its login. */
    public static final class CertificateFirst extends DefaultKafkaPrincipalBuilder {
        public CertificateFirst() {
            super(null, null);
        }

        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            var sasl = (SaslAuthenticationContext) context;
            try {
                return sasl.sslSession().isEmpty()
                        ? super.build(context)
                        : new KafkaPrincipal(
                                "User",
                                sasl.sslSession()
                                        .get()
                                        .getPeerPrincipal()
                                        .getName()
                                        .replaceAll("CN=|,.*", ""));
            } catch (SSLPeerUnverifiedException withoutCertificate) {
                return super.build(context);
            }
        }
    }

    /** The node is a super user, and alice has no rights. */
    private Settings.Builder withPrincipalBuilder() {
        return settings("SASL_SSL")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.ext.plain.sasl.jaas.config",
                        SaslMechanism.PLAIN.moduleClass() + " required user_alice=secret;")
                .set("listener.name.ext.principal.builder.class", CertificateFirst.class.getName());
    }

    @Test
    void aPrincipalBuilderNeverGivesAUserOfTheConsoleTheNameOfTheNode() throws Exception {
        Settings.Builder settings = withPrincipalBuilder();
        try (Ottla broker = Ottla.start(settings.build())) {
            change(broker, "ssl.client.auth", "required");
        }

        try (Ottla broker = Ottla.start(settings.build())) {
            awaitRefusedHandshake(broker, Optional.empty());
            RegistryClient alice = client(broker, Optional.of("alice")).as("alice", "secret");

            assertThat(GuardedBroker.atConsole(broker, alice).get("/api/acls"))
                    .startsWith("503 ")
                    .contains("a principal builder");
            assertThat(alice.register("a", "a")).startsWith("403 ");
        }
    }

    /** The test connects as the console of another node does, whose own listener has no builder. */
    @Test
    void aBrokerWithAPrincipalBuilderRefusesTheUsersOfAnotherNodesConsole() throws Exception {
        Settings settings = withPrincipalBuilder()
                .set("ottla.console.logins.listener", "OPEN")
                .set("listener.name.ext.ssl.client.auth", "required")
                .build();
        NodeConfig config = SettingsBridge.unwrap(settings);
        var login = new PasswordLogin(SaslMechanism.PLAIN, new Credentials("alice", "secret"));
        Visitor alice = Visitor.loggedIn(Session.ANONYMOUS, Visitor.NEVER, login, true);

        try (Ottla broker = Ottla.start(settings);
                TlsEndpoints tls = TlsEndpoints.open(List.of(config.tls("EXT", config.configs())))) {
            InetSocketAddress address = GuardedBroker.address(broker, 1);
            var home = new ClusterClient.Home(
                    NODE_ID, address, new LongAdder(), tls.of("EXT").map(TlsSockets::new));
            try (BrokerConnection connection = BrokerConnection.toOther(home.as(alice), address, 60_000)) {
                assertThatThrownBy(() -> Acls.all(connection)).isInstanceOf(IOException.class);
            }
        }
    }

    /** OPTIONS opens a connection, and needs no login. */
    @Test
    void anOpenConnectionCannotLogInWithACertificateThatHasLeftTheTrustStore() throws Exception {
        Settings settings = settings("SSL")
                .set("listener.name.ext.ssl.client.auth", "required")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            RegistryClient atRegistry = client(broker, Optional.of("alice"));
            RegistryClient atConsole = GuardedBroker.atConsole(broker, atRegistry);
            Path onlyNode = new TestStores(folder).certificate(folder.resolve("node.p12"));
            assertThat(atRegistry.send("OPTIONS", "/", "")).startsWith("200 ");
            assertThat(atConsole.send("OPTIONS", "/", "")).startsWith("200 ");

            change(broker, "ssl.truststore.location", onlyNode.toString());
            awaitRefusedHandshake(broker, Optional.of("alice"));

            assertThat(atRegistry.get("/subjects")).startsWith("401 ").contains("certificate is not accepted");
            assertThat(atConsole.get("/api/me")).startsWith("401 ").contains("certificate is not accepted");
        }
    }

    @Test
    void anOpenConnectionCannotStayAnonymousOnceTheListenerDemandsCertificates() throws Exception {
        try (Ottla broker = Ottla.start(settings("SSL").build())) {
            RegistryClient anonymous = GuardedBroker.atConsole(broker, client(broker, Optional.empty()));
            assertThat(anonymous.get("/api/me")).startsWith("200 ");

            change(broker, "ssl.client.auth", "required");
            awaitRefusedHandshake(broker, Optional.empty());

            assertThat(anonymous.get("/api/me")).startsWith("401 ").contains("a client certificate");
        }
    }
}
