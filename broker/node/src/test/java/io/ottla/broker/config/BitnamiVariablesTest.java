package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.controller.configdef.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The variables for TLS and logins of Bitnami's image take effect, or stop the start by name. */
class BitnamiVariablesTest {
    private final Map<String, String> variables = new TreeMap<>();

    @TempDir
    private Path mounted;

    @BeforeEach
    void mountStores() throws IOException {
        Path certs = Files.createDirectory(mounted.resolve("certs"));
        for (String name :
                List.of("keystore.jks", "truststore.jks", "keystore.key", "keystore.pem", "truststore.pem")) {
            Files.writeString(certs.resolve("kafka." + name), name);
        }
        variables.put("KAFKA_MOUNTED_CONF_DIR", mounted.toString());
        variables.put("KAFKA_CFG_LISTENERS", "OUT_SIDE://:9092,INTERNAL://:9094,CONTROLLER://:9093");
        variables.put("KAFKA_CFG_INTER_BROKER_LISTENER_NAME", "INTERNAL");
        variables.put("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS", "1@localhost:9093");
    }

    /** @param more variables as {@code NAME=value}, without {@code KAFKA_} */
    private NodeConfig settings(String protocol, String... more) {
        variables.put(
                "KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP",
                "OUT_SIDE:?,INTERNAL:?,CONTROLLER:?".replace("?", protocol));
        Stream.of(more).map(line -> line.split("=", 2)).forEach(line -> variables.put("KAFKA_" + line[0], line[1]));
        return NodeConfigs.builder(KafkaVariables.read(variables)).build();
    }

    private static TlsSettings tls(NodeConfig settings, String listener) {
        return settings.tls(settings.configs()).stream()
                .filter(tls -> tls.listener().equals(listener))
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, String> users(Listener listener) {
        return ((Security.Sasl) listener.security()).logins().plainUsers();
    }

    @Test
    void mountedStoresDemandCertificatesOfClientsByDefault() {
        TlsSettings tls = tls(settings("SSL"), "OUT_SIDE");

        assertThat(tls.clientAuth()).isEqualTo(ClientAuth.REQUIRED);
        assertThat(tls.keys().location()).isEqualTo(mounted + "/certs/kafka.keystore.jks");
        assertThat(tls.trusted().location()).isEqualTo(mounted + "/certs/kafka.truststore.jks");
    }

    @ParameterizedTest
    @CsvSource({"TLS_OUT_SIDE_CLIENT_AUTH=required", "CFG_LISTENER_NAME_OUT_SIDE_SSL_CLIENT_AUTH=\"required\""})
    void aListenerHasItsOwnRuleForCertificates(String variable) {
        NodeConfig settings =
                settings("SSL", "CFG_SSL_KEYSTORE_LOCATION=own.jks", "TLS_CLIENT_AUTH='none'\r", variable);

        assertThat(tls(settings, "OUT_SIDE").clientAuth()).isEqualTo(ClientAuth.REQUIRED);
        assertThat(tls(settings, "INTERNAL").clientAuth()).isEqualTo(ClientAuth.NONE);
        assertThat(settings.warnings()).isEmpty();
    }

    @Test
    void aVariableThatDemandsNothingOfARemovedListenerOnlyGetsAWarning() {
        assertThat(settings("SSL", "TLS_OLD_CLIENT_AUTH=none").warnings())
                .singleElement()
                .asString()
                .contains("KAFKA_TLS_OLD_CLIENT_AUTH");
    }

    @Test
    void thePasswordInAFileOpensBothStores() throws IOException {
        Path file = Files.writeString(mounted.resolve("password"), "fern\r\n");
        TlsSettings tls =
                tls(settings("SSL", "CERTIFICATE_PASSWORD_FILE=" + file, "TLS_TRUSTSTORE_FILE=/a.jks"), "INTERNAL");

        assertThat(List.of(
                        tls.keys().password(),
                        tls.keys().keyPassword(),
                        tls.trusted().password()))
                .containsOnly(new Secret("fern"));
        assertThat(tls.trusted().location()).isEqualTo("/a.jks");
    }

    @Test
    void pemFilesAreReadAgain() throws IOException {
        NodeConfig settings = settings("SSL", "TLS_TYPE=PEM", "CERTIFICATE_PASSWORD=fern");
        Files.writeString(mounted.resolve("certs/kafka.keystore.key"), "renewed");

        assertThat(tls(settings, "INTERNAL").keys())
                .isEqualTo(new TlsSettings.Store(
                        "ssl.keystore.",
                        "PEM",
                        "",
                        Secret.NONE,
                        new Secret("fern"),
                        new Secret("renewed"),
                        new Secret("keystore.pem")));
    }

    @Test
    void eachListenerGetsItsOwnUsers() throws IOException {
        Path file = Files.writeString(mounted.resolve("passwords"), "tulip;a\\n\"b\n");
        NodeConfig settings = settings(
                "SASL_PLAINTEXT",
                "CLIENT_USERS=\"shop, bank\"",
                "CLIENT_PASSWORDS_FILE=" + file,
                "INTER_BROKER_USER=nodes",
                "INTER_BROKER_PASSWORD=fern",
                "CONTROLLER_PASSWORD=moss",
                "CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL=SCRAM-SHA-512",
                "CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL=PLAIN");

        NetworkSettings network = settings.network();
        assertThat(users(network.listeners().getFirst())).isEqualTo(Map.of("shop", "tulip", "bank", "a\\n\"b"));
        assertThat(users(network.listeners().getLast())).containsOnlyKeys("shop", "bank", "nodes");
        assertThat(users(network.controllerListeners().getFirst())).isEqualTo(Map.of("controller_user", "moss"));
        assertThat(settings.node().newUsers())
                .extracting(user -> user.credentials().user())
                .containsExactlyInAnyOrder("shop", "shop", "bank", "bank", "nodes");
        assertThat(settings.toString()).doesNotContain("tulip", "fern", "moss");
    }

    @Test
    void aControllerStoresTheUsersOfItsBrokers() {
        NodeConfig settings = settings(
                "PLAINTEXT",
                "CFG_PROCESS_ROLES=controller",
                "CFG_LISTENERS=CONTROLLER://:9093",
                "BROKER_USER=shop",
                "BROKER_PASSWORD=tulip");

        assertThat(settings.node().newUsers())
                .extracting(user -> user.credentials().user())
                .containsOnly("shop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SSL      | TLS_CLIENT_AUTH=yes                               | wrong value for KAFKA_TLS_CLIENT_AUTH
        SSL      | TLS_TYPE=DER                                      | wrong value for KAFKA_TLS_TYPE
        SSL      | TLS_OUTSIDE_CLIENT_AUTH=required                  | KAFKA_TLS_OUTSIDE_CLIENT_AUTH: there is no
        SSL      | TLS_CLIENTAUTH=required TLS_CLIENT_AUTH=none      | KAFKA_TLS_CLIENTAUTH: unknown key
        SSL      | TLS_CLIENT_AUTH=required CFG_SSL_CLIENT_AUTH=none | contradicts KAFKA_TLS_CLIENT_AUTH
        SSL      | CERTIFICATE_PASSWORD_FILE=tulip                   | KAFKA_CERTIFICATE_PASSWORD_FILE: this variable
        SSL      | OPTS_FILE=options                                 | put them into KAFKA_OPTS
        SASL_SSL | CLIENT_USERS=shop                                 | KAFKA_CLIENT_PASSWORDS must have one password
        SASL_SSL | CLIENT_USERS=shop,bank CLIENT_PASSWORDS=tulip     | but has 1 for 2
        SASL_SSL | CLIENT_PASSWORDS=tulip CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL=PLAIN | KAFKA_CONTROLLER_PASSWORD
        """)
    void aVariableThatCannotTakeEffectStopsTheStart(String protocol, String more, String message) {
        assertThatThrownBy(() -> settings(protocol, more.split(" ")))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("tulip");
    }

    @Test
    void certificatesOfClientsNeedATrustStore() throws IOException {
        Files.delete(mounted.resolve("certs/kafka.truststore.jks"));

        assertThatThrownBy(() -> settings("SSL")).hasMessageContaining("needs a trust store");
    }

    @ParameterizedTest
    @CsvSource({"kafka_jaas.conf, KAFKA_OPTS=-Djava.security.auth.login.config=", "server.properties, OTTLA_CONFIG="})
    void aMountedFileThatIsNotReadStopsTheStart(String name, String advice) throws IOException {
        Path file = Files.createFile(mounted.resolve(name));

        assertThatThrownBy(() -> settings("SASL_PLAINTEXT")).hasMessageEndingWith(advice + file);
    }

    /** Bitnami's older images wrote this file themselves, and many Compose files still name it. */
    @Test
    void aListenerForClientsNeedsNoLoginFile() {
        String property = "java.security.auth.login.config";
        System.setProperty(property, mounted.resolve("kafka_jaas.conf").toString());
        try {
            NodeConfig settings = settings(
                    "SASL_PLAINTEXT",
                    "CLIENT_USERS=shop",
                    "CLIENT_PASSWORDS=tulip",
                    "CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL=PLAIN",
                    "CONTROLLER_PASSWORD=fern");

            assertThat(users(settings.network().listeners().getFirst())).containsOnlyKeys("shop");
        } finally {
            System.clearProperty(property);
        }
    }
}
