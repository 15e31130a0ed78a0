package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.ConsoleKeys;
import io.ottla.broker.node.NodeConfigs;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the settings that stop the start because they let in more clients than they seem to. */
class OpenDoorsTest {
    private static NodeConfig.Builder node() {
        return NodeConfigs.builder().data(Path.of("unused"));
    }

    private static NodeConfig.Builder withTls(String clientAuth) {
        return node().set("listeners", "SSL://localhost:9092")
                .set("inter.broker.listener.name", "SSL")
                .set("ssl.keystore.location", "broker.p12")
                .set("ssl.client.auth", clientAuth);
    }

    private static NodeConfig.Builder withLogins() {
        return node().set("listeners", "SASL_PLAINTEXT://localhost:9092")
                .set("inter.broker.listener.name", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256");
    }

    @ParameterizedTest
    @ValueSource(strings = {"required", "requested"})
    void clientCertificatesNeedATrustStore(String clientAuth) {
        assertThatThrownBy(withTls(clientAuth)::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("set ssl.truststore.location");

        withTls(clientAuth)
                .set("listener.name.ssl.ssl.truststore.location", "ca.p12")
                .build();
        withTls(clientAuth).set("ottla.security.checks.enable", "false").build();
        withTls("none").build();
    }

    @Test
    void superUsersNeedAnAuthorizerIfClientsLogIn() {
        assertThatThrownBy(withLogins().set("super.users", "User:admin")::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("each user may do everything", "authorizer.class.name=");
        assertThatThrownBy(withLogins().set("allow.everyone.if.no.acl.found", "false")::build)
                .isInstanceOf(SettingsException.class);

        withLogins()
                .set("super.users", "User:admin")
                .set("authorizer.class.name", "")
                .build();
        withLogins()
                .set("super.users", "User:admin")
                .set("ottla.defaults", "kafka")
                .build();
        node().set("super.users", "User:admin").build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:9405", "[::]:9405", "192.0.2.1:9405"})
    void aConsoleForOtherMachinesNeedsLogins(String address) {
        assertThatThrownBy(node().set("ottla.console.listener", address)::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("ottla.console.logins.listener=PLAINTEXT");

        withLogins().set("ottla.console.listener", address).build();
        node().set("ottla.console.listener", address)
                .set("ottla.console.logins.listener", "PLAINTEXT")
                .build();
    }

    @ParameterizedTest
    @ValueSource(strings = {":9405", "localhost:9405", "127.0.0.2:9405", "[::1]:9405"})
    void aConsoleForThisMachineNeedsNoLogins(String address) {
        assertThat(ConsoleKeys.address(
                        node().set("ottla.console.listener", address).build()))
                .isPresent();
    }
}
