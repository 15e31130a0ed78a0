package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.KafkaVariables;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes whose keys and users come from outside their settings, with Kafka's client. */
@Tag("full")
@Timeout(60)
class RunningNodeTest {
    private static final long POLL_MS = 100;

    private OpenSsl openssl;

    @BeforeEach
    void makeCertificates(@TempDir Path folder) throws Exception {
        openssl = new OpenSsl(folder);
        openssl.authority("ca");
        openssl.issue("ca", OpenSsl.BOTH_ROLES);
    }

    private String variable(String file) {
        return "${d:" + openssl.folder() + ":" + file + "}";
    }

    private Settings.Builder withTwoFiles() {
        return Settings.builder()
                .temporaryData()
                .set("listeners", "SSL://localhost:0")
                .set("config.providers", "d")
                .set("config.providers.d.class", "org.apache.kafka.common.config.provider.DirectoryConfigProvider")
                .set("ssl.keystore.type", "PEM")
                .set("ssl.keystore.key", variable("tls.key"))
                .set("ssl.keystore.certificate.chain", variable("tls.crt"));
    }

    private Admin admin(Map<String, String> more) {
        Map<String, Object> client = new HashMap<>(Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                openssl.path("ca.pem")));
        client.putAll(more);
        return Admin.create(client);
    }

    private static void set(Admin admin, String key, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(change)))
                .all()
                .get();
    }

    private void awaitNewCertificate(int port) throws Exception {
        Certificate wanted = Pem.certificates(Files.readString(Path.of(openssl.path("tls.crt"))))
                .getFirst();
        // The time limit of the test interrupts this loop.
        while (!shown(port).equals(wanted)) {
            Thread.sleep(POLL_MS);
        }
    }

    private Certificate shown(int port) {
        try (SSLSocket socket = (SSLSocket) TestStores.trusting(Path.of(openssl.path("ca.pem")))
                .getSocketFactory()
                .createSocket("localhost", port)) {
            return socket.getSession().getPeerCertificates()[0];
        } catch (IOException | GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void theFilesOfAConfigProviderAreRenewed() throws Exception {
        try (Ottla node = Ottla.start(withTwoFiles().build())) {
            openssl.issue("ca", OpenSsl.BOTH_ROLES);

            awaitNewCertificate(node.endpoints().getFirst().port());
        }
    }

    @Test
    void aClientMaySetTheNodesOwnVariablesButNoOthers() throws Exception {
        try (Ottla node = Ottla.start(withTwoFiles().build());
                Admin admin = admin(Map.of("bootstrap.servers", node.bootstrapServers()))) {
            openssl.issue("ca", OpenSsl.BOTH_ROLES);
            set(admin, "listener.name.ssl.ssl.keystore.key", variable("tls.key"));
            awaitNewCertificate(node.endpoints().getFirst().port());

            assertThatThrownBy(() -> set(admin, "listener.name.ssl.ssl.keystore.key", variable("node.pem")))
                    .hasMessageContaining("may only have the variables");
            assertThatThrownBy(() -> set(admin, "listener.name.ssl.ssl.truststore.location", variable("tls.key")))
                    .hasMessageContaining("may only have the variables");
            // A missing file does not stand in the way of other changes.
            openssl.run("rm tls.key");
            set(admin, "log.retention.ms", "1000000");
        }
    }

    @Test
    void aControllerUsesTheKeyStoreThatAClientSets() throws Exception {
        int port = FreePorts.pick();
        openssl.run("mv node.pem first.pem");
        Settings settings = Settings.builder()
                .temporaryData()
                .set("process.roles", "controller")
                .set("listeners", "CONTROLLER://localhost:" + port)
                .set("listener.security.protocol.map", "CONTROLLER:SSL")
                .set("ssl.keystore.type", "PEM")
                .set("ssl.keystore.location", openssl.path("first.pem"))
                .build();
        try (Ottla node = Ottla.start(settings);
                Admin admin = admin(Map.of("bootstrap.controllers", "localhost:" + port))) {
            openssl.issue("ca", OpenSsl.BOTH_ROLES);
            set(admin, "listener.name.controller.ssl.keystore.location", openssl.path("node.pem"));

            awaitNewCertificate(port);
        }
    }

    private Ottla startLikeBitnami(String protocol, String user) throws Exception {
        openssl.run("mkdir -p certs && cp ca.pem certs/kafka.truststore.pem");
        return Ottla.start(SettingsBridge.wrap(NodeConfigs.builder(KafkaVariables.read(Map.of(
                        "KAFKA_MOUNTED_CONF_DIR",
                        openssl.path(""),
                        "KAFKA_CFG_LOG_DIRS",
                        openssl.path("data"),
                        "KAFKA_CFG_LISTENERS",
                        protocol + "://localhost:0",
                        "KAFKA_CFG_SASL_ENABLED_MECHANISMS",
                        "SCRAM-SHA-256",
                        "KAFKA_CFG_SSL_KEYSTORE_TYPE",
                        "PEM",
                        "KAFKA_CFG_SSL_KEYSTORE_LOCATION",
                        openssl.path("node.pem"),
                        "KAFKA_TLS_TYPE",
                        "PEM",
                        "KAFKA_TLS_CLIENT_AUTH",
                        "required",
                        "KAFKA_CLIENT_USERS",
                        user,
                        "KAFKA_CLIENT_PASSWORDS",
                        "tulip")))
                .build()));
    }

    @Test
    void bitnamisVariableKeepsOutClientsWithoutACertificate() throws Exception {
        try (Ottla node = startLikeBitnami("SSL", "shop");
                Admin stranger = admin(Map.of("bootstrap.servers", node.bootstrapServers()))) {
            assertThatThrownBy(() -> stranger.listTopics().names().get())
                    .hasCauseInstanceOf(SslAuthenticationException.class);
        }
    }

    @Test
    void bitnamisUsersOfTheFirstStartLogInByScram() throws Exception {
        startLikeBitnami("SASL_SSL", "shop").close();
        try (LogLines log = new LogLines("io.ottla.broker.node.ClusterFolder");
                Ottla node = startLikeBitnami("SASL_SSL", "late");
                Admin shop = admin(Map.of(
                        "bootstrap.servers",
                        node.bootstrapServers(),
                        "security.protocol",
                        "SASL_SSL",
                        "sasl.mechanism",
                        "SCRAM-SHA-256",
                        "sasl.jaas.config",
                        SaslMechanism.SCRAM_SHA_256.moduleClass() + " required username=shop password=tulip;"))) {
            assertThat(shop.listTopics().names().get()).isEmpty();
            assertThat(log.warnings()).singleElement().asString().contains("User late cannot log in");
        }
    }
}
