package io.ottla.broker.console.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.broker.text.json.Json;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * For tests: a real Keycloak with two addresses, as in the Compose file of {@code docs/providers.md}. Nothing listens at
 * the outer address, so only this class, as the browser, gets from there to Keycloak.
 */
final class Keycloak implements LoginPage, AutoCloseable {
    private static final Path PROGRAM = Path.of(
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache"),
            "ottla/keycloak/bin/kc.sh");

    /** The mappers have only the settings that the page names, beside the defaults of Keycloak's form. */
    private static final String REALM = """
            {"realm": "shop", "enabled": true, "revokeRefreshToken": true, "groups": [{"name": "payments"}],
             "users": [{"username": "ann", "enabled": true, "email": "ann@example.com", "firstName": "A", "lastName": "N",
               "groups": ["/payments"], "credentials": [{"type": "password", "value": "ann"}]}],
             "clients": [{"clientId": "ottla-console", "secret": "SECRET", "redirectUris": ["*"],
               "attributes": {"post.logout.redirect.uris": "+"},
               "protocolMappers": [
                 {"name": "audience", "protocol": "openid-connect", "protocolMapper": "oidc-audience-mapper",
                  "config": {"included.custom.audience": "kafka", "access.token.claim": "true"}},
                 {"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper",
                  "config": {"claim.name": "groups", "full.path": "true", "access.token.claim": "true"}}]}]}
            """;

    private final int port = FreePorts.pick();
    private final String inner = "http://127.0.0.1:" + port;
    private final String outer = "http://127.0.0.1:" + FreePorts.pick();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Path log;
    private final Process process;

    /** @param compose the lines of Keycloak's service, whose variables it gets */
    Keycloak(String compose, Path folder) throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "needs Keycloak; run .ci/install-keycloak");
        log = folder.resolve("keycloak.log");
        ProcessBuilder command = new ProcessBuilder(PROGRAM.toString(), "start", "--optimized")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Map<String, String> variables = command.environment();
        variables.putAll(Map.of(
                "KC_HTTP_ENABLED", "true",
                "KC_HTTP_HOST", "127.0.0.1",
                "KC_HTTP_PORT", Integer.toString(port),
                "KC_CACHE", "local",
                "KC_BOOTSTRAP_ADMIN_USERNAME", "admin",
                "KC_BOOTSTRAP_ADMIN_PASSWORD", "admin",
                "JAVA_OPTS_KC_HEAP", "-Xmx512m",
                "JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1"));
        Pattern.compile("(KC_\\w+): (\\S+)")
                .matcher(local(compose))
                .results()
                .forEach(line -> variables.put(line.group(1), line.group(2)));
        process = command.start();
    }

    /** Replaces the page's addresses in a text. */
    String local(String text) {
        return text.replace("http://keycloak:8080", inner).replace("http://localhost:8180", outer);
    }

    /** Waits until Keycloak serves. The test's timeout ends the wait. */
    void createRealm() throws Exception {
        while (!isReady()) {
            assertThat(process.waitFor(200, TimeUnit.MILLISECONDS))
                    .as(Files.readString(log))
                    .isFalse();
        }
        String login = send(form(
                        inner + "/realms/master/protocol/openid-connect/token",
                        "grant_type=password&client_id=admin-cli&username=admin&password=admin"))
                .body();
        HttpResponse<String> created = send(to(inner + "/admin/realms")
                .header("Authorization", "Bearer " + Json.object(login).get("access_token"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(REALM)));
        assertThat(created.statusCode()).as(login + created.body()).isEqualTo(201);
    }

    private boolean isReady() throws InterruptedException {
        try {
            return send(to(inner + "/realms/master")).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Fills in Keycloak's form, in a browser without cookies. */
    @Override
    public String logIn(URI providerPage, String user) throws Exception {
        HttpResponse<String> page = send(to(published(providerPage.toString())));
        assertThat(page.body()).contains("action=\"");
        String action = page.body().split("action=\"", -1)[1].split("\"", -1)[0].replace("&amp;", "&");
        String cookies = page.headers().allValues("Set-Cookie").stream()
                .map(cookie -> cookie.split(";", -1)[0])
                .collect(Collectors.joining("; "));
        return nextPage(send(form(published(action), "username=" + user + "&password=" + user)
                        .header("Cookie", cookies)))
                .getRawQuery();
    }

    /** Returns the page to which the logout sends the browser. */
    URI logOut(URI providerPage) throws Exception {
        return nextPage(send(to(published(providerPage.toString()))));
    }

    /** Does the work of the port that Compose publishes. */
    private String published(String address) {
        assertThat(address).as("an address for the browser").startsWith(outer + "/");
        return inner + address.substring(outer.length());
    }

    private static URI nextPage(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(302);
        return URI.create(response.headers().firstValue("Location").orElseThrow());
    }

    private static HttpRequest.Builder to(String address) {
        return HttpRequest.newBuilder(URI.create(address)).version(HttpClient.Version.HTTP_1_1);
    }

    private static HttpRequest.Builder form(String address, String fields) {
        return to(address)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(fields));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        http.shutdownNow();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
