package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.console.ConsoleKeys;
import io.ottla.broker.console.oidc.OidcSettings;
import io.ottla.broker.node.NodeConfigs;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the keys of the console's single sign-on. No broker is started. */
class OidcKeysTest {
    private final Map<String, String> keys = new HashMap<>(Map.of(
            "listeners", "SASL_PLAINTEXT://localhost:0",
            "security.inter.broker.protocol", "SASL_PLAINTEXT",
            "sasl.enabled.mechanisms", "OAUTHBEARER",
            "sasl.oauthbearer.jwks.endpoint.url", "https://login.test/keys",
            "sasl.oauthbearer.expected.issuer", "https://login.test/realm",
            "sasl.oauthbearer.expected.audience", "kafka",
            "ottla.console.listener", ":0",
            "ottla.console.oidc.client.id", "console",
            "ottla.console.oidc.client.secret", "hunter2"));

    private NodeConfig build() {
        NodeConfig.Builder settings = NodeConfigs.builder().temporaryData();
        keys.forEach(settings::set);
        return settings.build();
    }

    @Test
    void theIssuerIsThatOfTheListener() {
        assertThat(ConsoleKeys.signOn(build()).orElseThrow().issuer()).hasToString("https://login.test/realm");
    }

    @Test
    void theClientSecretIsASecret() {
        assertThat(ConsoleKeys.signOn(build()).toString()).doesNotContain("hunter2");
        assertThat(Secrets.mayHave(OidcSettings.CLIENT_SECRET)).isTrue();
        assertThat(Secrets.keyWithin("console ottla.console.oidc.client.secret=hunter2"))
                .hasValue(OidcSettings.CLIENT_SECRET);
    }

    @ParameterizedTest
    @CsvSource({
        "ottla.console.oidc.client.id, ' ', the console's client id",
        "ottla.console.oidc.issuer, login.test, begins with https://",
        "ottla.console.oidc.issuer, https://ann:hunter2@login.test, without a password",
        "sasl.oauthbearer.expected.issuer, company, needs the OpenID provider's issuer in ottla.console.oidc.issuer",
        "sasl.enabled.mechanisms, SCRAM-SHA-512, Add OAUTHBEARER",
        "ottla.console.oidc.token, refresh, access or id",
        "ottla.console.oidc.parameters, audience, a query such as",
        "ottla.console.oidc.parameters, audience=%zz, a query such as",
        "ottla.console.oidc.parameters, client_secret=hunter2, a query such as"
    })
    void aWrongValueStopsTheStart(String key, String value, String cause) {
        keys.put(key, value);

        assertThatThrownBy(this::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({"ottla.console.listener", "ottla.console.oidc.client.id"})
    void keysWithoutEffectCauseAWarning(String missing) {
        keys.remove(missing);

        assertThat(build().warnings())
                .anyMatch(line -> line.contains(OidcSettings.CLIENT_SECRET) && line.endsWith(missing + " is not set"));
    }
}
