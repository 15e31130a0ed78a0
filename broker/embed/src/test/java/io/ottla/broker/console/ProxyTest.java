package io.ottla.broker.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsException;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends what proxies pass on to a broker's HTTP listeners, and follows the advice of each refusal. */
@Tag("full")
@Timeout(120)
class ProxyTest {
    private static final String KEY = "ottla.http.host.names";
    private static final Pattern ADVICE = Pattern.compile("add (\\S+) to (\\S+) and restart the broker");
    private static final String PREVIEW = "POST /api/topics";

    private static Settings.Builder settings() {
        return Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.console.listener", ":0")
                .set("ottla.console.writes", "all")
                .set("ottla.test.listener", ":0");
    }

    /** Returns the status and the body. */
    private static String call(Endpoint to, String request, String... headers) throws IOException {
        String body = request.equals(PREVIEW) ? "{\"name\":\"orders\"}" : "";
        try (Socket socket = new Socket(to.host(), to.port())) {
            String sent = request + " HTTP/1.1\r\n" + String.join("\r\n", headers)
                    + "\r\nConnection: close\r\nX-Ottla-Console: 1\r\nContent-Length: " + body.length() + "\r\n\r\n"
                    + body;
            socket.getOutputStream().write(sent.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8)
                    .replaceFirst("(?s)HTTP/1.1 (\\d+).*?\r\n\r\n", "$1 ");
        }
    }

    private static List<String> answersOf(Ottla broker) throws IOException {
        Endpoint console = broker.consoleEndpoint().orElseThrow();
        return List.of(
                call(console, "GET /api/topics", "Host: console.example.org"),
                call(console, "GET /api/topics", "Host: ottla:9405"),
                call(
                        console,
                        PREVIEW,
                        "Host: " + console,
                        "Origin: https://rewritten.example.org",
                        "Sec-Fetch-Site: same-origin"),
                call(console, PREVIEW, "Host: " + console, "Origin: http://localhost:8080"),
                call(broker.testEndpoint().orElseThrow(), "GET /", "Host: kafka:9406"));
    }

    private static String advisedName(String refusal) {
        Matcher advice = ADVICE.matcher(refusal);
        assertThat(advice.find()).as(refusal).isTrue();
        assertThat(advice.group(2)).isEqualTo(KEY);
        return advice.group(1);
    }

    @Test
    void theAdviceOfEachRefusalLetsItsRequestPassAndNoOther() throws IOException {
        List<String> refusals;
        try (Ottla broker = Ottla.start(settings().build())) {
            refusals = answersOf(broker);
        }
        assertThat(refusals).map(answer -> answer.substring(0, 3)).containsExactly("421", "421", "403", "403", "421");
        String names = refusals.stream().map(ProxyTest::advisedName).collect(Collectors.joining(","));

        try (Ottla broker = Ottla.start(settings().set(KEY, names).build())) {
            Endpoint console = broker.consoleEndpoint().orElseThrow();

            assertThat(answersOf(broker)).allMatch(answer -> answer.startsWith("200"));
            assertThat(call(console, "GET /api/topics", "Host: other.example.org"))
                    .startsWith("421");
            assertThat(call(console, PREVIEW, "Host: " + console, "Origin: https://other.example.org"))
                    .startsWith("403");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "*.example.org", "https://console.example.org", "a.example.org/console", "a b"})
    void anEntryThatIsNoHostStopsTheStart(String entry) {
        assertThatThrownBy(() -> settings().set(KEY, "ottla," + entry).build())
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(KEY, "host:port");
    }
}
