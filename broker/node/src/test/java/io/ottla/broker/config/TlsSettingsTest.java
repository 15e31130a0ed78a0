package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.broker.node.NodeConfigs;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests reading the {@code ssl.*} settings of listeners. */
class TlsSettingsTest {

    @Test
    void aListenersOwnSettingOverridesTheGeneralOne() {
        TlsSettings tls = tls(Map.of(
                "listeners", "SSL://localhost:0",
                "ssl.keystore.location", "general.p12",
                "ssl.client.auth", "required",
                "listener.name.ssl.ssl.keystore.location", "own.p12"));
        assertThat(tls.keys().location()).isEqualTo("own.p12");
        assertThat(tls.clientAuth()).isEqualTo(ClientAuth.REQUIRED);
    }

    /** Clients log in, so they need a certificate only if the listener's own setting asks for one. */
    @Test
    void aListenerWithLoginsIgnoresTheGeneralClientAuth() {
        Map<String, String> properties = new LinkedHashMap<>(Map.of(
                "listeners", "SASL_SSL://localhost:0",
                "ssl.keystore.location", "general.p12",
                "ssl.client.auth", "required",
                "sasl.enabled.mechanisms", "SCRAM-SHA-256"));
        assertThat(tls(properties).clientAuth()).isEqualTo(ClientAuth.NONE);
        properties.put("listener.name.sasl_ssl.ssl.client.auth", "required");
        assertThat(tls(properties).clientAuth()).isEqualTo(ClientAuth.REQUIRED);
    }

    @Test
    void aListenerNamedSslMayAlsoHaveSettingsUnrelatedToTls() {
        TlsSettings tls = tls(Map.of(
                "listeners", "SSL://localhost:0",
                "ssl.keystore.location", "general.p12",
                "listener.name.ssl.max.connections", "100"));
        assertThat(tls.listener()).isEqualTo("SSL");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ssl.client.auht | required | unknown key ssl.client.auht",
                "listener.name.ssl.ssl.client.auht | required | unknown key listener.name.ssl.ssl.client.auht",
                "listener.name.SSL.ssl.client.auth | required | write listener.name.ssl.ssl.client.auth",
                "listener.name.ssl.ssl.client.auth | require | wrong value for listener.name.ssl.ssl.client.auth",
                "ssl.principal.mapping.rules | RULE:a | wrong value for ssl.principal.mapping.rules",
                "ssl.engine.factory.class | a.B | loads no plug-in classes"
            })
    void unusableSettingsAreRefused(String key, String value, String message) {
        Map<String, String> properties = Map.of(
                "listeners",
                "SSL://localhost:0",
                "ssl.keystore.location",
                "general.p12",
                "ssl.keystore.password",
                "secret-of-store",
                key,
                value);
        assertThatThrownBy(() -> tls(properties))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(message);
    }

    @Test
    void secretsAreNotInTheText() {
        assertThat(tls(Map.of(
                        "listeners", "SSL://localhost:0",
                        "ssl.keystore.location", "general.p12",
                        "ssl.keystore.password", "secret-of-store")))
                .asString()
                .doesNotContain("secret-of-store");
    }

    private static TlsSettings tls(Map<String, String> properties) {
        NodeConfig.Builder builder = NodeConfigs.builder().temporaryData();
        properties.forEach(builder::set);
        NodeConfig settings = builder.build();
        return settings.tls(settings.configs()).getFirst();
    }
}
