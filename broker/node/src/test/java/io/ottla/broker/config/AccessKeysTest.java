package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.access.AccessPolicy;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings of the authorizer, which decides what each client may do. */
class AccessKeysTest {
    private static NodeConfig.Builder withAuthorizer() {
        return NodeConfigs.builder()
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    }

    @Test
    void superUsersAreSeparatedBySemicolonsSinceNamesHaveCommas() {
        NodeConfig settings = withAuthorizer()
                .set("super.users", "User:CN=a,O=b; User:c;")
                .set("allow.everyone.if.no.acl.found", "true")
                .build();

        assertThat(AccessKeys.policy(settings.configs().given()))
                .contains(new AccessPolicy(Set.of("User:CN=a,O=b", "User:c"), true));
        assertThat(settings.warnings()).isEmpty();
    }

    @Test
    void withoutAnAuthorizerThereAreNoRules() {
        assertThat(AccessKeys.policy(NodeConfigs.builder().build().configs().given()))
                .isEmpty();
    }

    @Test
    void superUsersWithoutAnAuthorizerCauseAWarning() {
        assertThat(NodeConfigs.builder().set("super.users", "User:a").build().warnings())
                .singleElement()
                .asString()
                .startsWith("super.users has no effect without authorizer.class.name");
    }

    @ParameterizedTest
    @CsvSource({"super.users, alice", "allow.everyone.if.no.acl.found, yes"})
    void aWrongValueStopsTheStart(String key, String value) {
        assertThatThrownBy(() -> withAuthorizer().set(key, value).build())
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(key);
    }
}
