package io.ottla.bench.soak.cluster;

import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** One answer of a node's endpoint for Prometheus. The series of a metric are added up. */
record Metrics(Map<String, Double> values) {
    private static final String LISTENER = "ottla.metrics.listener";
    private static final int TIMEOUT_MS = 5_000;

    /** These settings with an endpoint on a free port, which also shows the traffic of users and clients. */
    static TargetSettings opened(TargetSettings node) {
        return node.with(LISTENER, node.host() + ":" + FreePorts.pick())
                .with("ottla.traffic.accounting.enable", "true");
    }

    static Metrics of(TargetSettings node) throws IOException {
        Map<String, Double> values = new HashMap<>();
        page(node, "/metrics")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(line -> values.merge(
                        line.split("[{ ]", 2)[0], number(line.substring(line.lastIndexOf(' ') + 1)), Double::sum));
        return new Metrics(values);
    }

    private static double number(String text) {
        return Double.parseDouble(text.replace("Inf", "Infinity"));
    }

    /** Returns the text of a page, also of one with an error status. */
    static String page(TargetSettings node, String path) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create("http://" + node.properties().get(LISTENER) + path)
                        .toURL()
                        .openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        boolean isFine = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        try (InputStream body = isFine ? connection.getInputStream() : connection.getErrorStream()) {
            return body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8).strip();
        } finally {
            connection.disconnect();
        }
    }

    /** Returns 0 for a missing metric, since some appear only with their first event. */
    long get(String name) {
        return values.getOrDefault(name, 0.0).longValue();
    }
}
