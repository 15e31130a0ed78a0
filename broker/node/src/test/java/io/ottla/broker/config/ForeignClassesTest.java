package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignClassesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "authorizer.class.name",
                "create.topic.policy.class.name",
                "alter.config.policy.class.name",
                "principal.builder.class",
                "listener.name.sasl_plaintext.principal.builder.class",
                "listener.name.sasl_plaintext.scram-sha-256.sasl.login.callback.handler.class"
            })
    void aMissingClassStopsTheStartByItsName(String key) {
        assertThatThrownBy(withLogins().set(key, "a.B")::build)
                .hasMessageStartingWith(key + " names the class a.B, which is missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "listener.name.sasl_plaintext.", "listener.name.sasl_plaintext.gssapi."})
    void aHandlerThatWouldNotBeAskedStopsTheStart(String prefix) {
        assertThatThrownBy(withLogins().set(prefix + "sasl.server.callback.handler.class", "java.lang.Object")::build)
                .hasMessageContaining("would never be asked");
    }

    @Test
    void aPrincipalBuilderLeavesTheDemandsOnTokensInForce() {
        NodeConfig.Builder settings = withLogins()
                .set("sasl.enabled.mechanisms", "OAUTHBEARER")
                .set("principal.builder.class", "java.lang.Object");
        assertThatThrownBy(settings::build).hasMessageContaining("set sasl.oauthbearer.jwks.endpoint.url");
        settings.set(
                "listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredValidatorRequiredScope=admin;");
        assertThatThrownBy(settings::build).hasMessageContaining("unsecuredValidatorRequiredScope");
    }

    @Test
    void aPluginExcusesOnlyUnknownKeysOfItsOwnKind() {
        NodeConfig.Builder settings = NodeConfigs.builder()
                .set("create.topic.policy.class.name", "java.lang.Object")
                .set("create.topic.policy.limit", "3");
        assertThat(settings.build().warnings())
                .contains("unknown keys are left to the plug-ins: create.topic.policy.limit");
        assertThatThrownBy(settings.set("authorizer.class", "a.B")::build).hasMessageContaining("less protected");
    }

    private static NodeConfig.Builder withLogins() {
        return NodeConfigs.builder()
                .set("listeners", "PLAINTEXT://localhost:1,SASL_PLAINTEXT://localhost:2")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256");
    }
}
