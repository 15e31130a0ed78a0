package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.HandoverField;
import io.ottla.broker.security.acl.StandingField;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.controller.access.Operation;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.SaslAuthenticateResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the users with certificates at the HTTP ports, and who may hand a user's certificate to a broker. */
@Timeout(180)
@Tag("full")
class ClientCertificatesTest {
    @TempDir
    private static Path folder;

    private static TestCertificates certificates;

    @BeforeAll
    static void makeCertificates() throws Exception {
        certificates = new TestCertificates(folder, "node", "nodeb", "admin", "alice");
    }

    private static Settings.Builder settings(String protocol, String clientAuth) {
        return GuardedBroker.settings(protocol, certificates.settings())
                .set("listener.name.ext.ssl.client.auth", clientAuth);
    }

    private static RegistryClient client(Ottla broker, Optional<String> user) throws Exception {
        return certificates.clientOf(broker.schemaRegistryUrl().orElseThrow(), user);
    }

    private static void createTopics(Ottla broker) throws Exception {
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                "localhost:" + GuardedBroker.address(broker, 0).getPort()))) {
            admin.createTopics(List.of(new NewTopic("own", 1, (short) 1), new NewTopic("foreign", 1, (short) 1)))
                    .all()
                    .get();
        }
    }

    /** The node is a super user, so the user would see all topics if the console kept the node's rights. */
    private static void assertSeesOnlyOwnTopic(Ottla broker, String principal, RegistryClient user) throws Exception {
        createTopics(broker);
        GuardedBroker.allow(broker, principal, Operation.DESCRIBE, "own");
        RegistryClient console = GuardedBroker.atConsole(broker, user);

        Await.until(() -> console.get("/api/topics").contains("\"own\""));
        assertThat(console.get("/api/topics")).doesNotContain("foreign");
    }

    @Test
    void theConsoleAsksTheBrokersAsTheUserOfTheCertificate() throws Exception {
        try (Ottla broker = Ottla.start(settings("SSL", "required").build())) {
            assertSeesOnlyOwnTopic(broker, "User:alice", client(broker, Optional.of("alice")));
        }
    }

    /** Writes the names of all but the node in capitals. */
    public static final class CapitalNames extends DefaultKafkaPrincipalBuilder {
        public CapitalNames() {
            super(null, null);
        }

        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            try {
                var shown = (X509Certificate)
                        ((SslAuthenticationContext) context).session().getPeerCertificates()[0];
                String name = shown.getSubjectX500Principal().getName().replaceAll("CN=|,.*", "");
                return new KafkaPrincipal("User", name.equals("node") ? name : name.toUpperCase(Locale.ROOT));
            } catch (SSLPeerUnverifiedException e) {
                return KafkaPrincipal.ANONYMOUS;
            }
        }
    }

    @Test
    void aPrincipalBuilderSeesTheCertificateOfTheUser() throws Exception {
        Settings settings = settings("SSL", "required")
                .set("listener.name.ext.principal.builder.class", CapitalNames.class.getName())
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            RegistryClient alice = client(broker, Optional.of("alice"));
            assertSeesOnlyOwnTopic(broker, "User:ALICE", alice);

            GuardedBroker.allow(broker, "User:ALICE", Operation.WRITE, "own");
            assertThat(alice.register("own", "a")).startsWith("200 ");
            assertThat(alice.register("foreign", "a")).startsWith("403 ");
        }
    }

    @Test
    void aRequestedCertificateNamesItsUserAndOthersAreAnonymous() throws Exception {
        try (Ottla broker = Ottla.start(settings("SSL", "requested").build())) {
            assertSeesOnlyOwnTopic(broker, "User:alice", client(broker, Optional.of("alice")));

            RegistryClient anonymous = client(broker, Optional.empty());
            assertThat(client(broker, Optional.of("alice")).register("a", "a")).startsWith("403 ");
            assertThat(anonymous.register("a", "a")).startsWith("200 ");
            Await.until(() -> GuardedBroker.atConsole(broker, anonymous)
                    .get("/api/topics")
                    .contains("foreign"));
        }
    }

    @ParameterizedTest
    @CsvSource({"requested, true", "required, false"})
    void aConsoleThatStrangersCanChangeCausesAWarning(String clientAuth, boolean warns) {
        Settings settings = settings("SSL", clientAuth)
                .set("super.users", "User:node")
                .set("ottla.console.listener", "0.0.0.0:0")
                .set("ottla.console.logins.listener", "EXT")
                .set("ottla.console.writes", "all")
                .build();
        try (LogLines log = new LogLines("io.ottla")) {
            Ottla.start(settings).close();

            assertThat(log.everything().contains("Anyone who reaches the console"))
                    .isEqualTo(warns);
        }
    }

    @Test
    void besideSaslACertificateIsDemandedAndTheLoginNamesTheUser() throws Exception {
        Settings settings = settings("SASL_SSL", "required")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.ext.plain.sasl.jaas.config",
                        SaslMechanism.PLAIN.moduleClass() + " required user_bob=secret;")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            RegistryClient withCertificate = client(broker, Optional.of("admin"));
            RegistryClient withPassword = client(broker, Optional.empty()).as("bob", "secret");

            assertSeesOnlyOwnTopic(broker, "User:bob", withCertificate.as("bob", "secret"));
            assertThat(withCertificate.get("/subjects")).startsWith("401 ");
            assertThatThrownBy(() -> withPassword.get("/subjects")).hasCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void aNodeWithoutTheRightToActForUsersIsToldSo() throws Exception {
        Settings settings = settings("SSL", "required")
                .set("super.users", "User:ANONYMOUS;User:admin")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            RegistryClient admin = client(broker, Optional.of("admin"));

            assertThat(GuardedBroker.atConsole(broker, admin).get("/api/topics"))
                    .startsWith("503 ")
                    .contains("User:node needs ClusterAction and Alter on the cluster");
            assertThat(admin.register("a", "a")).startsWith("200 ");
        }
    }

    @Test
    void onlyAnAdministratorHandsOverAndOnlyATrustedCertificate() throws Exception {
        Certificate unknown = new TestCertificates(folder, "other").of("other");
        try (Ottla broker = Ottla.start(settings("SSL", "required").build())) {
            assertThat(handOver(broker, "node", certificates.of("admin"))).isEqualTo("NONE as User:admin");
            assertThat(handOver(broker, "alice", certificates.of("admin")))
                    .isEqualTo("CLUSTER_AUTHORIZATION_FAILED as a user without rights");
            assertThat(handOver(broker, "node", unknown)).isEqualTo("SASL_AUTHENTICATION_FAILED as User:node");
            assertThat(handOver(broker, "node")).isEqualTo("SASL_AUTHENTICATION_FAILED as User:node");
        }
    }

    /** Each client has all rights on the cluster here, and gets the certificate of the super user in its handshake. */
    @Test
    void onlyANodeOrASuperUserHandsOver() throws Exception {
        Settings settings = settings("SSL", "required")
                .set("allow.everyone.if.no.acl.found", "true")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            assertThat(handOver(broker, "alice", certificates.of("node")))
                    .isEqualTo("CLUSTER_AUTHORIZATION_FAILED as User:alice");
            assertThat(handOver(broker, "nodeb", certificates.of("alice"))).isEqualTo("NONE as User:alice");
            assertThat(handOver(broker, "admin", certificates.of("alice"))).isEqualTo("NONE as User:alice");
        }
    }

    /** Returns the broker's error, and the principal that the connection has afterwards. */
    private static String handOver(Ottla broker, String client, Certificate... handed) throws Exception {
        SSLContext tls = certificates.tlsOf(Optional.of(client));
        try (BrokerConnection connection = BrokerConnection.to(
                GuardedBroker.address(broker, 1),
                socket -> tls.getSocketFactory().createSocket(socket, "localhost", socket.getPort(), true),
                Optional.empty(),
                60_000)) {
            var response = connection.ask(1, HandoverField.requestFor(handed), SaslAuthenticateResponse.class);
            var question = new DescribeClusterRequest().unknownTaggedFields(List.of(StandingField.question()));
            var standing = StandingField.in(
                    connection.ask(1, question, DescribeClusterResponse.class).unknownTaggedFields());
            return ErrorCode.forCode(response.errorCode()).name() + " as "
                    + standing.map(own -> own.asker().principal()).orElse("a user without rights");
        }
    }
}
