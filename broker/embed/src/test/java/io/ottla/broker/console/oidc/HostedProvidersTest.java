package io.ottla.broker.console.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the examples of {@code docs/providers.md} with mocks of their providers. */
@Tag("full")
@Timeout(120)
class HostedProvidersTest {
    static List<Arguments> examples() {
        return List.of(
                arguments("Microsoft Entra ID", new Habits.Entra(), "object-of-ann", "Group:payments"),
                arguments("Okta", new Habits.Okta(true), "ann@example.com", "Group:payments"),
                arguments(
                        "Okta without a custom authorization server",
                        new Habits.Okta(false),
                        "ann@example.com",
                        "User:ann@example.com"),
                arguments("Amazon Cognito", new Habits.Cognito(), "ann", "Group:payments"),
                arguments("Google", new Habits.Google(), "ann@example.com", "Group:example.com"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("examples")
    void aUserLogsInStaysAndLogsOut(String heading, Habits habits, String name, String principal) throws Exception {
        try (HostedProvider provider = new HostedProvider(habits);
                ExampleBroker broker =
                        new ExampleBroker(provider.local(ExampleBroker.block(heading, "properties")), provider)) {
            SignOnBrowser browser = broker.logIn(name);
            broker.checkAcls(browser, principal);
            broker.checkRenewals(name);

            HttpResponse<String> logout = browser.post("logout?page=" + browser.page(), "");

            assertThat(browser.get("api/me").statusCode()).isEqualTo(401);
            // The org's own server of Okta demands an ID token, which this example's brokers accept.
            if (habits.document().contains("end_session_endpoint") && !habits.equals(new Habits.Okta(false))) {
                assertThat(provider.logOut(SignOnBrowser.providerPageIn(logout)))
                        .as("the page after the provider's logout")
                        .isEqualTo(browser.page());
            } else {
                assertThat(logout.body()).doesNotContain("providerPage");
            }
        }
    }
}
