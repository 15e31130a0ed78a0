package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.FreePorts;
import java.net.http.HttpClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** A client that has waited for the node's start can use the registry at once, and the console too. */
@Timeout(120)
class RegistryStartTest {
    private final List<Integer> ports = FreePorts.pick(3);
    private final RegistryClient registry = clientAt(ports.getFirst());
    private final RegistryClient console = clientAt(ports.get(1));
    private final RegistryClient health = clientAt(ports.getLast());

    private static RegistryClient clientAt(int port) {
        HttpClient http =
                HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
        return new RegistryClient("http://127.0.0.1:" + port, http, List.of());
    }

    @Test
    void theNodeIsNotReadyBeforeTheRegistryServes() {
        CompletableFuture<String> readiness = new CompletableFuture<>();

        try (Ottla broker = startWith("The schema registry is at", () -> readiness.complete(health.get("/readyz")))) {
            assertThat(readiness.getNow("not asked")).startsWith("503 ");
            assertThat(health.get("/readyz")).startsWith("200 ");
            assertThat(RegistryClient.of(broker).get("/subjects")).isEqualTo("200 []");
        }
    }

    @Test
    void aRequestDuringTheStartWaitsForTheRegistry() {
        assertThat(responseDuringTheStart(registry, "/subjects")).isEqualTo("200 []");
    }

    @Test
    void aRequestDuringTheStartWaitsForTheConsole() {
        assertThat(responseDuringTheStart(console, "/api/me")).startsWith("200 ");
    }

    /** Sends the request while the start pauses, before the registry and the console serve. */
    private String responseDuringTheStart(RegistryClient client, String path) {
        CompletableFuture<String> response = new CompletableFuture<>();
        Runnable ask = () -> {
            // This response shows that the port is open, and loads the client's classes.
            String unused = client.with("Origin", "http://other.example").get(path);
            Thread.startVirtualThread(() -> response.complete(client.get(path)));
            // The start pauses, so that a refusal has time to arrive.
            response.copy().completeOnTimeout("", 500, TimeUnit.MILLISECONDS).join();
        };
        try (Ottla unused = startWith("Controller 1 leads epoch", ask)) {
            return response.join();
        }
    }

    /** Runs {@code step} on the thread that starts the node, when that thread logs this line. */
    private Ottla startWith(String line, Runnable step) {
        Logger logger = (Logger) LoggerFactory.getLogger("io.ottla");
        var hook = new UnsynchronizedAppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getFormattedMessage().startsWith(line)) {
                    step.run();
                }
            }
        };
        hook.start();
        logger.addAppender(hook);
        try {
            return Ottla.start(Settings.builder()
                    .listen("127.0.0.1", 0)
                    .temporaryData()
                    .set("ottla.schemas.listener", "127.0.0.1:" + ports.getFirst())
                    .set("ottla.console.listener", "127.0.0.1:" + ports.get(1))
                    .set("ottla.metrics.listener", "127.0.0.1:" + ports.getLast())
                    .build());
        } finally {
            logger.detachAppender(hook);
        }
    }
}
