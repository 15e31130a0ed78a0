package io.ottla.broker.console.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the example of {@code docs/providers.md} with a real Keycloak. */
@Tag("long")
@Timeout(600)
class KeycloakTest {
    @Test
    void aUserLogsInStaysAndLogsOutAtAnInnerAddress(@TempDir Path folder) throws Exception {
        try (Keycloak keycloak = new Keycloak(ExampleBroker.block("Keycloak", "yaml"), folder)) {
            keycloak.createRealm();
            String example = keycloak.local(ExampleBroker.block("Keycloak", "properties"));
            try (ExampleBroker broker = new ExampleBroker(example, keycloak)) {
                SignOnBrowser browser = broker.logIn("ann");
                broker.checkAcls(browser, "Group:payments");
                String claims = broker.checkRenewals("ann").split("\\.", -1)[1];
                assertThat(new String(Base64.getUrlDecoder().decode(claims), UTF_8))
                        .as("a renewal keeps the groups, and the claims of default scopes that it does not name")
                        .contains("\"/payments\"", "ann@example.com");

                URI logout = SignOnBrowser.providerPageIn(browser.post("logout?page=" + browser.page(), ""));

                assertThat(keycloak.logOut(logout)).hasToString(browser.page());
            }
        }
    }
}
