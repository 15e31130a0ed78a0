package io.ottla.broker.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.OwnKeys;
import io.ottla.broker.config.Settings;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.testkit.Checkout;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that the settings, metrics and routes of the former release still exist. {@link #main} writes the list of
 * names for a new release. The list of routes is taken from the release's sources.
 *
 * <p>{@code ReleasedCommandsTest} in {@code compat-tests} has the commands.
 */
@Guarantee("stable-interfaces")
class ReleasedNamesTest {
    private static final List<String> SERVERS =
            List.of("console", "console-with-logins", "registry", "health", "control");

    /** Without a login, a console with logins responds to each route with 401, also to a missing route. */
    private static final String LOGIN = "Basic " + Base64.getEncoder().encodeToString("alice:secret".getBytes(UTF_8));

    private static final HttpClient HTTP =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

    /** Writes the list of a release. The arguments are its {@code docs/appendix/metrics.md}, and the file to write. */
    public static void main(String[] arguments) throws IOException {
        Files.write(Path.of(arguments[1]), names(Path.of(arguments[0])));
    }

    private static List<String> names(Path metricsPage) throws IOException {
        return Stream.of(
                        OwnKeys.names().map(name -> "broker " + name),
                        keys("broker", ConfigDefinitions.broker()),
                        keys("broker", ConfigDefinitions.dynamicBrokerOnly()),
                        keys("topic", ConfigDefinitions.topic()),
                        keys("group", ConfigDefinitions.group()),
                        keys("client-metrics", ConfigDefinitions.clientMetrics()),
                        metrics(metricsPage))
                .flatMap(part -> part)
                .sorted()
                .distinct()
                .toList();
    }

    private static Stream<String> keys(String resource, ConfigDefinitions definitions) {
        return definitions.keys().stream().map(key -> resource + " " + key.name());
    }

    /** Each metric with its type, and once more for each label. {@code MetricsAppendixTest} keeps the page true. */
    private static Stream<String> metrics(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.matches("\\| `(ottla|process|jvm)_.*"))
                .map(line -> line.replaceAll("[` ]", "").split("\\|", -1))
                .flatMap(cells -> Stream.of(cells[3].split(",", -1))
                        .map(label ->
                                String.join(" ", cells[2], cells[1], label).strip()));
    }

    private static List<String> released(String name) throws IOException {
        try (InputStream text = ReleasedNamesTest.class.getResourceAsStream("/release/" + name + "-1.4.0.txt")) {
            return new String(text.readAllBytes(), UTF_8).lines().toList();
        }
    }

    @Test
    void eachSettingAndMetricStillExists() throws IOException {
        List<String> present = names(Checkout.root().resolve("docs/appendix/metrics.md"));

        assertThat(released("names"))
                .filteredOn(name -> !present.contains(name))
                .isEmpty();
    }

    /** The made-up routes show that a missing one is noticed. */
    @Test
    @Tag("full")
    @Timeout(300)
    void eachRouteIsStillServed() throws IOException {
        List<String> madeUp = SERVERS.stream()
                .flatMap(server -> Stream.of(server + " GET /api/nothing", server + " POST /api/nothing"))
                .toList();
        Settings settings = Settings.builder()
                .listen("127.0.0.1", 0)
                .temporaryData()
                .set("offsets.topic.num.partitions", "1")
                .set("ottla.console.listener", "127.0.0.1:0")
                .set("ottla.schemas.listener", "127.0.0.1:0")
                .set("ottla.metrics.listener", "127.0.0.1:0")
                .set("ottla.test.listener", "127.0.0.1:0")
                .build();
        try (Ottla broker = Ottla.start(settings);
                Ottla withLogins = Ottla.start(settingsWithLogins())) {
            Predicate<String> isMissing = route -> isMissing(broker, withLogins, route.split(" ", -1));

            assertThat(madeUp).allMatch(isMissing);
            assertThat(released("routes")).filteredOn(isMissing).isEmpty();
        }
    }

    private static Settings settingsWithLogins() {
        return Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://127.0.0.1:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_alice=secret;")
                .set("ottla.console.listener", "127.0.0.1:0")
                .build();
    }

    /** @param route its server, its method and its path */
    private static boolean isMissing(Ottla broker, Ottla withLogins, String[] route) {
        String method = route[1];
        String path = route[2].replaceAll("\\{\\w+}", "1");
        return switch (route[0]) {
            case "console", "console-with-logins" -> {
                Ottla asked = route[0].equals("console") ? broker : withLogins;
                String answer = ask("http://" + asked.consoleEndpoint().orElseThrow(), method, path);
                yield answer.startsWith("405 ") || answer.contains("there is no such page");
            }
            case "registry" ->
                ask(broker.schemaRegistryUrl().orElseThrow(), method, path).matches(".*\"error_code\":40[45],.*");
            case "health" ->
                !ask("http://" + broker.metricsEndpoint().orElseThrow(), method, path)
                        .startsWith("200 ");
            // Its calls would kill the broker, but it lists them.
            case "control" ->
                !ask("http://" + broker.testEndpoint().orElseThrow(), "GET", "/")
                        .contains('"' + method + " " + route[2] + '"');
            default -> throw new IllegalArgumentException(route[0]);
        };
    }

    /** Returns the status, a blank and the first line of the body. A live answer does not end soon. */
    private static String ask(String server, String method, String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server + path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .header("X-Ottla-Console", "1")
                .header("Authorization", LOGIN)
                .method(method, HttpRequest.BodyPublishers.ofString(method.startsWith("P") ? "{}" : ""))
                .build();
        HttpResponse<Stream<String>> answer =
                HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofLines()).join();
        try (Stream<String> lines = answer.body()) {
            return answer.statusCode() + " " + lines.findFirst().orElse("");
        }
    }
}
