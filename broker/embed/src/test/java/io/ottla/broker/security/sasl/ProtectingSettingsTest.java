package io.ottla.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.security.oauth.JwtRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a setting about who gets in takes effect, or stops the start by its name. */
class ProtectingSettingsTest {
    private static final String KAFKA = "org.apache.kafka.common.security.";

    private final LoginSettings tokens = LoginSettings.forTokens("https://127.0.0.1/keys");
    private final LoginSettings scram = new LoginSettings("SCRAM-SHA-256");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "unsecuredValidatorRequiredScope",
                "oauth.custom.claim.check",
                "publicKeyPath",
                "sasl.oauthbearer.expected.audience"
            })
    void anOptionForAMissingCheckStopsTheStart(String option) {
        tokens.options(SaslMechanism.OAUTHBEARER, option + "=hunter2");

        assertThatThrownBy(tokens::ofClients).hasMessageContaining(option).hasMessageNotContaining("hunter2");
    }

    @Test
    void theOptionsForUnsignedTokensTakeEffect() {
        tokens.set(
                        "listener.name.ext.oauthbearer.sasl.server.callback.handler.class",
                        KAFKA + "oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler")
                .options(
                        SaslMechanism.OAUTHBEARER,
                        "unsecuredValidatorPrincipalClaimName=mail unsecuredValidatorAllowableClockSkewMs=\"2000\"");

        JwtRules rules = tokens.ofClients().tokens().orElseThrow().rules();

        assertThat(rules.userClaim()).isEqualTo("mail");
        assertThat(rules.skewSeconds()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listener.name.ext.oauth.sasl.oauthbearer.expected.audience",
                "listener.name.ext.oauthbearer.sasl.enabled.mechanisms",
                "listener.name.ext.gssapi.sasl.kerberos.principal.to.local.rules",
                "listener.name.ext.scram.sha.256.connections.max.reauth.ms",
                "oauthbearer.sasl.oauthbearer.sub.claim.name"
            })
    void aRuleWithAPrefixThatIsNotReadStopsTheStart(String key) {
        assertThatThrownBy(tokens.set(key, "1")::ofClients).hasMessageContaining(key);
    }

    @Test
    void aForeignModuleForScramStopsTheStart() {
        scram.set("listener.name.ext.scram-sha-256.sasl.jaas.config", "com.example.Directory required;");

        assertThatThrownBy(scram::ofClients).hasMessageContaining("scram-sha-256.sasl.jaas.config");
    }

    @Test
    void aNodeCannotLogInByADelegationToken() {
        scram.options(SaslMechanism.SCRAM_SHA_256, "username=a password=b tokenauth=true");

        assertThatThrownBy(() -> scram.ofNode(SaslMechanism.SCRAM_SHA_256)).hasMessageContaining("tokenauth");
    }

    @Test
    void kafkasOwnHandlerMayBeNamed() {
        LoginSettings plain = new LoginSettings("PLAIN")
                .options(SaslMechanism.PLAIN, "user_a=b")
                .set(
                        "listener.name.ext.plain.sasl.server.callback.handler.class",
                        KAFKA + "plain.internals.PlainServerCallbackHandler");

        assertThat(plain.ofClients().mechanisms()).containsExactly(SaslMechanism.PLAIN);
    }
}
