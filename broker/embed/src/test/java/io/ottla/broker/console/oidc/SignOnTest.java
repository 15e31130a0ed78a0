package io.ottla.broker.console.oidc;

import static io.ottla.broker.console.oidc.MockProvider.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.console.oidc.MockProvider.Signer;
import io.ottla.broker.console.request.Query;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who gets a session by single sign-on, at a broker that has only OAuth. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SignOnTest {
    private MockProvider provider;
    private Ottla broker;
    private SignOnBrowser browser;

    @BeforeAll
    void start() throws Exception {
        provider = new MockProvider();
        broker = Ottla.start(provider.broker()
                .set("ottla.console.oidc.scope", "profile,kafka")
                .set("ottla.console.oidc.parameters", "audience=urn%3Akafka")
                .set("ottla.console.writes", "all")
                .build());
    }

    @BeforeEach
    void openBrowser() {
        provider.reset();
        browser = new SignOnBrowser(broker, provider);
    }

    @AfterAll
    void stop() {
        broker.close();
        provider.close();
    }

    private static void assertNothing(SignOnBrowser refused, HttpResponse<String> response, int status, String cause)
            throws Exception {
        assertThat(response.body()).contains(cause);
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.headers().firstValue("Set-Cookie")).isEmpty();
        assertThat(refused.get("api/me").statusCode()).isEqualTo(401);
    }

    private Signer spoiled(String fault) {
        return switch (fault) {
            case "expired" -> claims -> provider.sign(with(with(claims, "iat", 1_000), "exp", 2_000));
            case "other issuer" -> claims -> provider.sign(with(claims, "iss", "https://other.test"));
            case "other audience" -> claims -> provider.sign(with(claims, "aud", "other"));
            case "wrong nonce" -> claims -> provider.sign(with(claims, "nonce", "other"));
            case "no nonce" -> claims -> provider.sign(claims.replace("\"nonce\"", "\"other\""));
            case "unsigned" -> MockProvider::unsigned;
            case "other key" -> MockProvider::signByStranger;
            case "opaque" -> claims -> "opaque";
            default -> throw new IllegalArgumentException(fault);
        };
    }

    @Test
    void theProviderIsAskedForACodeWithPkce() throws Exception {
        URI page = SignOnBrowser.providerPageIn(browser.begin(browser.page()));
        Query request = Query.parse(page.getRawQuery());

        assertThat(page.toString()).startsWith(provider.issuer() + "/auth?").doesNotContain(MockProvider.SECRET);
        assertThat(request.text("response_type")).isEqualTo("code");
        assertThat(request.text("code_challenge_method")).isEqualTo("S256");
        assertThat(request.text("redirect_uri")).isEqualTo(browser.page());
        assertThat(request.text("scope")).isEqualTo("openid profile kafka");
        assertThat(request.text("audience")).isEqualTo("urn:kafka");
    }

    @Test
    void aLogoutEndsTheSessionAndLeadsToTheProvider() throws Exception {
        assertThat(browser.logIn("ann").body()).isEqualTo("{\"user\":\"ann\"}");
        assertThat(browser.get("api/me").body()).contains("\"user\":\"ann\"");

        URI next = SignOnBrowser.providerPageIn(browser.post("logout?page=" + browser.page(), ""));

        assertThat(next.toString()).startsWith(provider.issuer() + "/logout?").contains("id_token_hint=ey");
        assertThat(Query.parse(next.getRawQuery()).text("post_logout_redirect_uri"))
                .isEqualTo(browser.page());
        assertThat(browser.get("api/me").statusCode()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({
        "expired, Expired JWT",
        "other issuer, JWT issuer",
        "other audience, JWT audience",
        "wrong nonce, nonce",
        "no nonce, nonce",
        "unsigned, Signed ID token expected",
        "other key, Invalid signature"
    })
    void aWrongIdTokenGetsNothing(String fault, String cause) throws Exception {
        provider.idTokens = spoiled(fault);

        assertNothing(browser, browser.logIn("ann"), 403, cause);
    }

    @ParameterizedTest
    @CsvSource({
        "expired, 401, it has expired",
        "other issuer, 401, another issuer",
        "other audience, 401, another audience",
        "unsigned, 401, its signature is of a kind that is not accepted",
        "other key, 401, its signature is wrong",
        "opaque, 403, ottla.console.oidc.token"
    })
    void aWrongAccessTokenGetsNothing(String fault, int status, String cause) throws Exception {
        provider.accessTokens = spoiled(fault);

        assertNothing(browser, browser.logIn("ann"), status, cause);
    }

    @Test
    void aReplayedCallbackGetsNothing() throws Exception {
        String callback = browser.callbackFor("ann");
        assertThat(browser.finish(callback).statusCode()).isEqualTo(200);
        browser.post("logout", "");

        assertNothing(browser, browser.finish(callback), 400, "was used before");
    }

    @Test
    void theCallbackOfAnotherBrowserGetsNothingAndStaysValidThere() throws Exception {
        String callback = browser.callbackFor("ann");
        SignOnBrowser other = new SignOnBrowser(broker, provider);

        assertNothing(other, other.finish(callback), 400, "has not begun this login");
        other.callbackFor("bob");
        assertNothing(other, other.finish(callback), 400, "has not begun this login");
        assertThat(browser.finish(callback).statusCode()).isEqualTo(200);
    }

    @Test
    void aStolenCodeWithTheThiefsOwnStateGetsNothing() throws Exception {
        String code = browser.callbackFor("ann").replaceFirst("&.*", "");
        SignOnBrowser thief = new SignOnBrowser(broker, provider);
        String state = thief.callbackFor("bob").replaceFirst(".*&", "&");

        assertNothing(thief, thief.finish(code + state), 403, "invalid_grant");
    }

    @ParameterizedTest
    @CsvSource({
        "iss=https://other.test, 400, another OpenID provider",
        "error=access_denied&error_description=not+assigned, 403, access_denied not assigned",
        "code=, 400, has no code",
        "state=, 400, has not begun this login"
    })
    void aWrongCallbackNamesItsCause(String first, int status, String cause) throws Exception {
        assertNothing(browser, browser.finish(first + "&" + browser.callbackFor("ann")), status, cause);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://other.test/", "http://localhost@other.test/", "javascript:1", "http://localhost/?a", ""
            })
    void aLoginCannotLeadToAnotherSite(String page) throws Exception {
        assertNothing(browser, browser.begin(page), 400, "page must be the console's address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sso-begin", "sso-finish"})
    void otherSitesCanNeitherBeginNorFinishALogin(String route) throws Exception {
        assertNothing(browser, browser.post(route, "{}", "Origin", "https://other.test"), 403, "other sites");
    }

    @Test
    void aRenewedTokenGivesTheSessionItsUserUntilTheProviderRefuses() throws Exception {
        provider.accessTokens = claims -> provider.sign(with(claims, "exp", System.currentTimeMillis() / 1000 + 1));
        assertThat(browser.logIn("ann").statusCode()).isEqualTo(200);
        for (int before = provider.requests(); provider.requests() == before; TimeUnit.MILLISECONDS.sleep(100)) {
            assertThat(browser.get("api/topics").statusCode()).isEqualTo(200);
        }
        assertThat(browser.get("api/me").body()).contains("\"user\":\"ann\"");

        provider.refusesRenewals = true;

        while (browser.get("api/me").statusCode() != 401) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    @Test
    void theSettingsOfTheBrokerHideTheClientSecret() throws Exception {
        browser.logIn("ann");

        assertThat(browser.get("api/brokers/1/settings").body())
                .contains("sasl.oauthbearer.expected.issuer")
                .doesNotContain(MockProvider.SECRET);
    }
}
