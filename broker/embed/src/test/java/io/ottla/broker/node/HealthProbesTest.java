package io.ottla.broker.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** All four HTTP ports respond to the probes of load balancers and of shell scripts. */
@Timeout(120)
class HealthProbesTest {
    private static final Map<Port, Integer> NUMBERS = new EnumMap<>(Port.class);
    private static Ottla broker;

    enum Port {
        METRICS("ottla.metrics.listener", "/readyz"),
        CONSOLE("ottla.console.listener", "/api/me"),
        REGISTRY("ottla.schemas.listener", "/subjects"),
        TEST_CONTROL("ottla.test.listener", "/");

        private final String key;
        private final String path;

        Port(String key, String path) {
            this.key = key;
            this.path = path;
        }

        String responseTo(String request) throws IOException {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), NUMBERS.get(this))) {
                socket.getOutputStream().write(request.getBytes(ISO_8859_1));
                socket.shutdownOutput();
                return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
            }
        }
    }

    @BeforeAll
    static void start() {
        Iterator<Integer> free = FreePorts.pick(Port.values().length).iterator();
        Settings.Builder settings = Settings.builder().listen("127.0.0.1", 0).temporaryData();
        for (Port port : Port.values()) {
            NUMBERS.put(port, free.next());
            settings.set(port.key, "127.0.0.1:" + NUMBERS.get(port));
        }
        broker = Ottla.start(settings.build());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @ParameterizedTest
    @EnumSource
    void theDefaultCheckOfHaproxyPasses(Port port) throws IOException {
        assertThat(port.responseTo("OPTIONS / HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 200");
        assertThat(port.responseTo("OPTIONS " + port.path + " HTTP/1.0\r\n\r\n"))
                .startsWith("HTTP/1.1 200");
    }

    @ParameterizedTest
    @EnumSource
    void aProbeFromAShellPasses(Port port) throws IOException {
        assertThat(port.responseTo("GET " + port.path + " HTTP/1.1 \nHost: localhost\n\n"))
                .startsWith("HTTP/1.1 200");
        assertThat(port.responseTo("GET /" + port.path + " HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 200");
    }

    @ParameterizedTest
    @EnumSource(names = {"CONSOLE", "REGISTRY", "TEST_CONTROL"})
    void aStrangersNameIsStillRefused(Port port) throws IOException {
        for (String start : List.of("OPTIONS / HTTP/1.0\r\n", "GET //localhost/ HTTP/1.0\n")) {
            assertThat(port.responseTo(start + "Host: other.example\r\n\r\n")).startsWith("HTTP/1.1 421");
        }
        assertThat(port.responseTo("GET http://other.example/ HTTP/1.0\r\n\r\n"))
                .startsWith("HTTP/1.1 421");
    }

    @ParameterizedTest
    @EnumSource(names = {"CONSOLE", "REGISTRY", "TEST_CONTROL"})
    void aPageOfAnotherSiteGetsNoPermission(Port port) throws IOException {
        assertThat(port.responseTo("OPTIONS / HTTP/1.1\r\nHost: localhost\r\nOrigin: http://other.example\r\n\r\n"))
                .startsWith("HTTP/1.1 403")
                .doesNotContainIgnoringCase("Access-Control-");
    }

    @Test
    void theRegistryReadsAQueryWithUnescapedCharacters() throws IOException {
        assertThat(Port.REGISTRY.responseTo("GET /subjects?subjectPrefix=a|{b} HTTP/1.0\r\n\r\n"))
                .startsWith("HTTP/1.1 200")
                .endsWith("[]");
    }
}
