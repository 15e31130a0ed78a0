package io.ottla.broker.console.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.console.ConsoleKeys;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.testkit.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests single sign-on with providers that differ from the usual one, fail, or are set up wrongly. */
@Timeout(120)
class ProvidersTest {
    private static final URI PAGE = URI.create("http://localhost/");

    private MockProvider provider;
    private long nowMs = System.currentTimeMillis();

    @BeforeEach
    void startProvider() throws Exception {
        provider = new MockProvider();
    }

    @AfterEach
    void stopProvider() {
        provider.close();
    }

    private SingleSignOn signOn(Settings.Builder builder) {
        Settings settings = builder.build();
        return new SingleSignOn(
                ConsoleKeys.signOn(SettingsBridge.unwrap(settings)).orElseThrow(),
                ConsoleKeys.source(SettingsBridge.unwrap(settings)).tokenRules(),
                () -> nowMs);
    }

    private Grant logIn(SingleSignOn signOn) throws Exception {
        SingleSignOn.Begun begun = signOn.begin(PAGE, List.of());
        Query callback = Query.parse(provider.logIn(begun.providerPage(), "ann"));
        return signOn.finish(PAGE, callback, List.of(begun.browserKey()), (before, next) -> {});
    }

    @Test
    void aBrokerStartsWhileItsProviderIsDown() throws Exception {
        provider.isDown = true;
        try (Ottla broker = Ottla.start(provider.broker().build())) {
            SignOnBrowser browser = new SignOnBrowser(broker, provider);

            var response = browser.begin(browser.page());

            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.body()).contains(provider.issuer(), "responds with status 503");
        }
    }

    @Test
    void aProviderThatIsDownIsAskedAgainOnlyAfterAPause() throws Exception {
        SingleSignOn signOn = signOn(provider.broker());
        provider.isDown = true;
        for (int login = 0; login < 5; login++) {
            assertThatThrownBy(() -> logIn(signOn)).hasMessageContaining("status 503");
        }
        assertThat(provider.requests()).isEqualTo(1);

        provider.isDown = false;
        nowMs += Discovery.PAUSE_MS;

        assertThat(logIn(signOn).hasEnded()).isFalse();
    }

    @Test
    void aSilentProviderFailsAtTheTimeLimit() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Settings settings = provider.broker()
                    .set("ottla.console.oidc.issuer", "http://127.0.0.1:" + silent.getLocalPort())
                    .build();
            SingleSignOn signOn = new SingleSignOn(
                    ConsoleKeys.signOn(SettingsBridge.unwrap(settings)).orElseThrow(),
                    Optional.empty(),
                    () -> nowMs,
                    100);

            assertThatThrownBy(() -> logIn(signOn)).hasMessageContaining("no response within 100 ms");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "issuer, https://other.test, ottla.console.oidc.issuer must be exactly",
        "issuer, https://other.test, correct sasl.oauthbearer.expected.issuer",
        "authorization_endpoint, javascript:1, must begin with http://",
        "end_session_endpoint, javascript:1, must begin with http://",
        "jwks_uri, file://localhost/keys, must begin with http://",
        "jwks_uri, no address, responds with no discovery document"
    })
    void aWrongDiscoveryDocumentNamesItsFault(String field, String value, String cause) {
        provider.discovery = document -> MockProvider.with(document, field, value);

        assertThatThrownBy(() -> logIn(signOn(provider.broker()))).hasMessageContaining(cause);
    }

    @Test
    void aHugeResponseIsRefused() {
        provider.discovery = document -> document + " ".repeat(1 << 20);

        assertThatThrownBy(() -> logIn(signOn(provider.broker()))).hasMessageContaining("more than 262144 bytes");
    }

    @Test
    void aProviderMayWantTheClientSecretInTheBody() throws Exception {
        wantSecretInBody();

        assertThat(logIn(signOn(provider.broker())).hasEnded()).isFalse();
    }

    @Test
    void aPublicClientNeedsNoSecret() throws Exception {
        provider.hasPublicClient = true;

        assertThat(logIn(signOn(provider.broker().set("ottla.console.oidc.client.secret", "")))
                        .hasEnded())
                .isFalse();
    }

    @Test
    void aWrongClientSecretIsNamedByItsKeyAndLeavesNoUsedCallback() {
        wantSecretInBody();
        SingleSignOn signOn = signOn(provider.broker().set("ottla.console.oidc.client.secret", "hunter3"));

        assertThatThrownBy(() -> logIn(signOn))
                .hasMessageContaining("invalid_client; check ottla.console.oidc.client.id")
                .hasMessageNotContaining("hunter3");
        assertThat(signOn.usedCallbacks()).isZero();
    }

    private void wantSecretInBody() {
        provider.discovery = document ->
                document.replace("{", "{\"token_endpoint_auth_methods_supported\":[\"client_secret_post\"],");
    }

    @Test
    void anIdTokenReplacesAnOpaqueAccessTokenAndStaysOutOfTheBrowser() throws Exception {
        provider.accessTokens = claims -> "opaque";
        SingleSignOn signOn = signOn(provider.broker().set("ottla.console.oidc.token", "id"));

        Grant grant = logIn(signOn);

        assertThat(grant.token()).isEqualTo(grant.tokens().id().value());
        assertThat(signOn.logoutPage(grant, Optional.of(PAGE)).orElseThrow().toString())
                .contains("client_id=console")
                .doesNotContain("id_token_hint");
    }

    @Test
    void anIdTokenThatTheBrokersAcceptStaysOutOfTheBrowserUntilItHasExpired() throws Exception {
        SingleSignOn signOn = signOn(provider.broker().set("sasl.oauthbearer.expected.audience", "kafka,console"));
        Grant grant = logIn(signOn);

        assertThat(signOn.logoutPage(grant, Optional.of(PAGE)).orElseThrow().getQuery())
                .doesNotContain("id_token_hint");

        nowMs = grant.tokens().expiresMs() + 60_000;

        assertThat(signOn.logoutPage(grant, Optional.of(PAGE)).orElseThrow().getQuery())
                .contains("id_token_hint");
    }

    @Test
    void aLogoutThatDemandsAnIdTokenIsLeftOutWhileTheBrokersAcceptIt() throws Exception {
        provider.discovery = document -> document.replace("/logout", "/oauth2/v1/logout");
        SingleSignOn signOn = signOn(provider.broker().set("ottla.console.oidc.token", "id"));
        Grant grant = logIn(signOn);

        assertThat(signOn.logoutPage(grant, Optional.of(PAGE))).isEmpty();

        nowMs = grant.tokens().expiresMs() + 60_000;

        assertThat(signOn.logoutPage(grant, Optional.of(PAGE)).orElseThrow().getQuery())
                .contains("id_token_hint");
    }

    @Test
    void aProviderAtAnInnerAddressIsAskedThereAndShownToBrowsersAtItsOuterOne() throws Exception {
        String outer = "http://127.0.0.1:" + FreePorts.pick() + "/outer";
        provider.discovery = document -> document.replace(provider.issuer(), outer);
        provider.idTokens = claims -> provider.sign(MockProvider.with(claims, "iss", outer));
        SingleSignOn signOn = signOn(provider.broker()
                .set("sasl.oauthbearer.expected.issuer", outer)
                .set("ottla.console.oidc.issuer", provider.issuer()));

        SingleSignOn.Begun begun = signOn.begin(PAGE, List.of());
        Query callback = Query.parse(provider.logIn(begun.providerPage(), "ann") + "&iss=" + outer);
        Grant grant = signOn.finish(PAGE, callback, List.of(begun.browserKey()), (before, next) -> {});
        String first = grant.token();
        nowMs = grant.tokens().expiresMs();

        assertThat(grant.token()).isNotEqualTo(first);
        assertThat(begun.providerPage()).asString().startsWith(outer + "/auth?");
        assertThat(signOn.logoutPage(grant, Optional.of(PAGE)).orElseThrow())
                .asString()
                .startsWith(outer + "/logout?");
    }

    @ParameterizedTest
    @CsvSource({"invalid_scope", "invalid_request"})
    void aRenewalWhoseScopeIsRefusedIsSentWithoutIt(String error) throws Exception {
        Grant grant = logIn(signOn(provider.broker().set("ottla.console.oidc.scope", "profile")));
        String first = grant.token();
        provider.errorForScope = "'error':'" + error + "'";
        nowMs = grant.tokens().expiresMs();

        assertThat(grant.token()).isNotEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({"temporarily_unavailable", "server_error"})
    void aPassingErrorWithStatus400EndsNoSession(String error) throws Exception {
        Grant grant = logIn(signOn(provider.broker()));
        provider.errorForScope = "'error':'" + error + "','error_description':'AADSTS90033: hunter2'";
        nowMs = grant.tokens().expiresMs();

        assertThatThrownBy(grant::token)
                .hasMessageContaining(error + ", AADSTS90033")
                .hasMessageNotContaining("hunter2");
        assertThat(grant.hasEnded()).isFalse();
    }

    @Test
    void aProviderMayLackALogout() throws Exception {
        provider.discovery = document -> document.replace("end_session_endpoint", "other");
        SingleSignOn signOn = signOn(provider.broker());

        assertThat(signOn.logoutPage(logIn(signOn), Optional.of(PAGE))).isEmpty();
    }

    @Test
    void aRenewalForAnotherSubjectEndsTheSession() throws Exception {
        Grant grant = logIn(signOn(provider.broker()));
        provider.accessTokens = claims -> provider.sign(MockProvider.with(claims, "sub", "admin"));
        nowMs = grant.tokens().expiresMs();

        assertThatThrownBy(grant::token).hasMessageContaining("the session has ended");
    }

    @Test
    @Tag("full")
    void aPrivateAuthorityNeedsTheTrustStoreOfTheListenersLoginModule(@TempDir Path folder) throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("provider");
        provider.close();
        provider = MockProvider.withTls(serving(keys));
        Settings.Builder trusting = provider.broker()
                .set(
                        "listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config",
                        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
                                + " ssl.truststore.type=PEM ssl.truststore.location=\"" + stores.certificate(keys)
                                + "\";");

        assertThatThrownBy(() -> logIn(signOn(provider.broker()))).hasMessageContaining("ssl.truststore.location");
        assertThat(logIn(signOn(trusting)).hasEnded()).isFalse();
    }

    private static SSLContext serving(Path keys) throws Exception {
        char[] password = TestStores.PASSWORD.toCharArray();
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(KeyStore.getInstance(keys.toFile(), password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), null, null);
        return context;
    }
}
