package io.ottla.broker.plugins;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.provider.ConfigProviders;
import io.ottla.broker.config.provider.WrongVariableException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the settings find the host of plug-ins as a service. */
class ProviderPluginTest {
    @Test
    void aMissingProviderIsRefusedByTheNameOfItsClass() {
        Map<String, String> given = Map.of(
                "config.providers",
                "vault",
                "config.providers.vault.class",
                "com.example.Vault",
                "ssl.key.password",
                "${vault:key}");

        assertThatThrownBy(() -> ConfigProviders.resolve(given, Map.of()))
                .isInstanceOf(WrongVariableException.class)
                .hasMessageContaining(
                        "config.providers.vault.class names the class com.example.Vault, which is missing");
    }
}
