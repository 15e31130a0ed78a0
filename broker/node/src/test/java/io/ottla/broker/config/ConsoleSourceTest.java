package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.ConsoleKeys;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.schemas.SchemasKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which listener the console uses, and which settings leave it none. */
class ConsoleSourceTest {

    /** The listeners' names are A, B and so on. Other brokers connect to A. */
    private static NodeConfig.Builder settings(String... protocols) {
        StringBuilder listeners = new StringBuilder();
        StringBuilder map = new StringBuilder();
        for (int index = 0; index < protocols.length; index++) {
            String separator = index == 0 ? "" : ",";
            char name = (char) ('A' + index);
            listeners.append(separator).append(name).append("://localhost:").append(9092 + index);
            map.append(separator).append(name).append(':').append(protocols[index]);
        }
        return NodeConfigs.builder()
                .set("listeners", listeners.toString())
                .set("listener.security.protocol.map", map.toString())
                .set("inter.broker.listener.name", "A")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .set("ssl.keystore.location", "keys.p12")
                .set("ssl.truststore.location", "trust.p12")
                .set("ottla.console.listener", ":9405");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PLAINTEXT                            | A
        PLAINTEXT,PLAINTEXT                  | A
        PLAINTEXT,SSL                        | B
        SSL,SSL                              | B
        SSL,SASL_PLAINTEXT                   | B
        PLAINTEXT,SASL_PLAINTEXT,SASL_SSL    | C
        SASL_SSL,SASL_SSL,PLAINTEXT          | B
        """)
    void theConsoleUsesTheStrictestListener(String protocols, String name) {
        assertThat(ConsoleKeys.source(settings(protocols.split(",")).build()).name())
                .isEqualTo(name);
    }

    @Test
    void aListenerThatNeedsOnlyAPasswordComesFirst() {
        NodeConfig settings = settings("SASL_SSL", "SASL_PLAINTEXT", "PLAINTEXT")
                .set("listener.name.a.ssl.client.auth", "required")
                .build();
        assertThat(ConsoleKeys.source(settings).name()).isEqualTo("B");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SSL                | ssl.client.auth                 | A
        SSL,PLAINTEXT      | ssl.client.auth                 | A
        SSL,SSL            | ssl.client.auth                 | B
        SSL,SSL            | listener.name.a.ssl.client.auth | A
        SASL_SSL,PLAINTEXT | listener.name.a.ssl.client.auth | A
        """)
    void theConsoleIsNoWayAroundTheCertificatesOfClients(String protocols, String key, String name) {
        NodeConfig settings =
                settings(protocols.split(",")).set(key, "required").build();

        assertThat(ConsoleKeys.source(settings).name()).isEqualTo(name);
    }

    private static NodeConfig.Builder withTokensAtA(String... protocols) {
        return settings(protocols)
                .set("listener.name.a.sasl.enabled.mechanisms", "OAUTHBEARER")
                .set(
                        "listener.name.a.oauthbearer.sasl.server.callback.handler.class",
                        "org.apache.kafka.common.security.oauthbearer.internals.unsecured"
                                + ".OAuthBearerUnsecuredValidatorCallbackHandler");
    }

    @ParameterizedTest
    @CsvSource({"PLAINTEXT, A", "SSL, A", "SASL_PLAINTEXT, B"})
    void tokensComeAfterPasswordsAndBeforeNoLogin(String ofB, String name) {
        assertThat(ConsoleKeys.source(withTokensAtA("SASL_SSL", ofB).build()).name())
                .isEqualTo(name);
    }

    @Test
    void theSettingsMayNameTheListener() {
        NodeConfig settings = withTokensAtA("SASL_SSL", "SASL_SSL")
                .set("ottla.console.logins.listener", "a")
                .build();

        assertThat(ConsoleKeys.source(settings).name()).isEqualTo("A");
        assertThat(SchemasKeys.source(settings).name()).isEqualTo("B");
    }

    @Test
    void anUnknownListenerIsRefused() {
        assertThatThrownBy(settings("SASL_SSL", "SSL").set("ottla.console.logins.listener", "C")::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("ottla.console.logins.listener", "listeners: A, B");
    }

    @Test
    void aPrincipalBuilderMustNotSeeTheNodesCertificateBesideAUsersLogin() {
        NodeConfig.Builder settings = settings("SASL_SSL", "PLAINTEXT")
                .set("listener.name.a.ssl.client.auth", "required")
                .set("principal.builder.class", ConsoleSourceTest.class.getName());

        assertThatThrownBy(settings::build).hasMessageContainingAll("ottla.console.listener", "a principal builder");
    }
}
