package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the setting that names the claim with a user's groups. */
class GroupsSettingsTest {
    private static final String KEY = "ottla.oauthbearer.groups.claim.name";

    private static NodeConfig.Builder settings() {
        return NodeConfigs.builder()
                .set("listeners", "EXT://localhost:0")
                .set("listener.security.protocol.map", "EXT:SASL_PLAINTEXT")
                .set("inter.broker.listener.name", "EXT")
                .set("sasl.enabled.mechanisms", "OAUTHBEARER")
                .set("sasl.oauthbearer.jwks.endpoint.url", "https://issuer.test/keys")
                .set("sasl.oauthbearer.expected.issuer", "https://issuer.test")
                .set("sasl.oauthbearer.expected.audience", "kafka")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "Group:platform admins");
    }

    private static Optional<String> claimOf(NodeConfig settings) {
        var sasl = (Security.Sasl) settings.network().listeners().getFirst().security();
        return sasl.logins().tokens().orElseThrow().rules().groupsClaim();
    }

    @Test
    void usersHaveNoGroupsByDefault() {
        NodeConfig settings = settings().build();

        assertThat(claimOf(settings)).isEmpty();
        assertThat(settings.warnings()).anyMatch(warning -> warning.contains("matches nobody"));
    }

    @Test
    void aListenerMayHaveAClaimOfItsOwn() {
        NodeConfig settings = settings()
                .set(KEY, "groups")
                .set("listener.name.ext." + KEY, "roles")
                .build();

        assertThat(claimOf(settings)).hasValue("roles");
        assertThat(settings.warnings()).noneMatch(warning -> warning.contains(KEY) || warning.contains("super.users"));
    }

    /** Without the groups, their denials would have no effect. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ottla.oauthbearer.group.claim.name",
                "listener.name.ext.ottla.oauthbearer.group.claim.name",
                "listener.name.etx." + KEY,
                "listener.name.ext.oauthbearer." + KEY
            })
    void aMisspeltKeyStopsTheStart(String key) {
        assertThatThrownBy(() -> settings().set(key, "groups").build())
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(key);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "authorizer.class.name",
                "principal.builder.class",
                "listener.name.ext.oauthbearer.sasl.server.callback.handler.class"
            })
    void aPlugInThatWouldIgnoreTheGroupsStopsTheStart(String pluginKey) {
        assertThatThrownBy(settings().set(KEY, "groups").set(pluginKey, GroupsSettingsTest.class.getName())::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll(KEY, pluginKey);
    }
}
