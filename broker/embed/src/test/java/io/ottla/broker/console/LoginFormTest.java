package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.io.IOException;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Tests the sessions of the login form, and that scripts go on with HTTP Basic. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LoginFormTest {
    private static final String OWN = "X-Ottla-Console";
    private static final String ADMIN = "{\"name\":\"admin\",\"password\":\"of:admin\"}";

    private Ottla broker;
    private ConsoleUser admin;

    @BeforeAll
    void start() throws IOException {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
                .set("connection.failed.authentication.delay.ms", "1")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_admin=\"of:admin\";")
                .set("ottla.console.listener", ":0")
                .set("ottla.console.writes", "admin")
                .build());
        admin = ConsoleUser.of(broker, "admin", "of:admin");
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    /** @param body null for a GET */
    private HttpResponse<String> send(String path, String body, String... headers) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(admin.console() + path)).headers(headers);
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        return admin.browser().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> logIn(String name, String password) throws Exception {
        return send("/login", "{\"name\":\"" + name + "\",\"password\":\"" + password + "\"}", OWN, "1");
    }

    private static String cookieIn(HttpResponse<String> login) {
        assertThat(login.statusCode()).as(login.body()).isEqualTo(200);
        return login.headers().firstValue("Set-Cookie").orElseThrow().replaceFirst(";.*", "");
    }

    private int statusWith(String cookie) throws Exception {
        return send("/api/me", null, "Cookie", cookie).statusCode();
    }

    @Test
    void aBrowserGetsThePageButNoFactsAndNoChallenge() throws Exception {
        assertThat(send("/", null, "Accept", "text/html,*/*").body()).contains("login.js");
        assertThat(send("/login.js", null, "Accept", "*/*").statusCode()).isEqualTo(200);
        for (String path : List.of("/api/now", "/live/now", "/api/console.js")) {
            var answer = send(path, null, "Accept", "text/html", "X-Ottla-Page", "1");

            assertThat(answer.statusCode()).isEqualTo(401);
            assertThat(answer.headers().firstValue("WWW-Authenticate")).isEmpty();
        }
    }

    @Test
    void aScriptThatWaitsForTheChallengeIsServed() throws Exception {
        Authenticator password = new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
                return new PasswordAuthentication("admin", "of:admin".toCharArray());
            }
        };
        try (HttpClient script = HttpClient.newBuilder().authenticator(password).build()) {
            HttpRequest preview = HttpRequest.newBuilder(URI.create(admin.console() + "/api/topics"))
                    .header(OWN, "1")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"name\":\"orders\"}"))
                    .build();

            assertThat(script.send(preview, HttpResponse.BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void aLogoutEndsItsSessionAndNoOther() throws Exception {
        String cookie = cookieIn(logIn("admin", "of:admin"));
        String other = cookieIn(logIn("admin", "of:admin"));
        assertThat(send("/logout", null, "Cookie", cookie).body()).contains("\"loggedOut\":false");

        var logout = send("/logout", "", OWN, "1", "Cookie", "ottla-session-1=of-another-node; " + cookie);

        assertThat(logout.body()).contains("\"loggedOut\":true");
        assertThat(List.of(statusWith(cookie), statusWith(other))).containsExactly(401, 200);
    }

    @Test
    void aLoginReplacesTheBrowsersSession() throws Exception {
        String before = cookieIn(logIn("admin", "of:admin"));

        String after = cookieIn(send("/login", ADMIN, OWN, "1", "Cookie", before));

        assertThat(List.of(statusWith(before), statusWith(after))).containsExactly(401, 200);
    }

    @Test
    void theLogoutOfHttpBasicAcceptsOnlyItsPlaceholder() throws Exception {
        assertThat(admin.post("/logout", "").statusCode()).isEqualTo(401);
        assertThat(admin.get("/logout").body()).contains("\"loggedOut\":false");
        assertThat(ConsoleUser.of(broker, "logged-out", "logged-out")
                        .post("/logout", "")
                        .body())
                .contains("\"loggedOut\":true");
    }

    @Test
    void wrongLoginsGetNoCookie() throws Exception {
        assertThat(List.of(
                        logIn("admin", "wrong"),
                        logIn("admin:of", "admin"),
                        logIn("", ""),
                        logIn("admin", "of:admin\\u0000"),
                        logIn("admin", "x".repeat(5_000)),
                        send("/login", "name=admin", OWN, "1")))
                .allMatch(answer -> answer.headers().firstValue("Set-Cookie").isEmpty())
                .map(HttpResponse::statusCode)
                .containsExactly(401, 401, 401, 401, 413, 400);
    }

    @Test
    void otherSitesCanNeitherUseNorBeginNorEndASession() throws Exception {
        String cookie = cookieIn(logIn("admin", "of:admin"));
        for (String path : List.of("/login", "/logout", "/api/topics")) {
            assertThat(List.of(
                            send(path, ADMIN, "Cookie", cookie),
                            send(path, ADMIN, "Cookie", cookie, OWN, "1", "Origin", "http://localhost:1"),
                            send(path, ADMIN, "Cookie", cookie, OWN, "1", "Sec-Fetch-Site", "same-site")))
                    .allMatch(answer -> answer.statusCode() == 403);
        }
        assertThat(statusWith(cookie)).isEqualTo(200);
    }

    @Test
    void aNewPasswordEndsTheSessionsAndTheOldOneBeginsNone() throws Exception {
        String cookie = cookieIn(setPassword("old"));
        String unused = cookieIn(logIn("ann", "old"));

        setPassword("new");

        assertThat(statusWith(cookie)).isEqualTo(401);
        assertThat(logIn("ann", "old").statusCode()).isEqualTo(401);
        assertThat(statusWith(cookieIn(setPassword("old")))).isEqualTo(200);
        assertThat(statusWith(unused)).isEqualTo(401);
    }

    /** Returns the first login whose session lasts. The broker may learn of a password during a login. */
    private HttpResponse<String> setPassword(String password) throws Exception {
        String plan = admin.preview("users", "{'name':'ann'}").body();
        ActionsTest.assertAnswer(
                admin.apply("users", "{'password':'" + password + "'," + plan.substring(1)), 200, "'applied':true");
        HttpResponse<String> login;
        do {
            login = logIn("ann", password);
        } while (login.statusCode() != 200 || statusWith(cookieIn(login)) != 200);
        return login;
    }
}
