package io.ottla.broker.monitoring.scrape;

import io.ottla.broker.Ottla;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** For tests: reads a broker's metrics like Prometheus. */
public final class Scrapes {
    private Scrapes() {}

    /** Reads the page until a line begins with {@code start}, and returns all its lines. */
    public static List<String> await(Ottla broker, String start) throws IOException, InterruptedException {
        URI address = URI.create("http://" + broker.metricsEndpoint().orElseThrow() + "/metrics");
        while (!Thread.interrupted()) {
            try (InputStream page = address.toURL().openStream()) {
                List<String> lines = new String(page.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList();
                if (lines.stream().anyMatch(line -> line.startsWith(start))) {
                    return lines;
                }
            }
        }
        throw new InterruptedException("no line begins with " + start);
    }
}
