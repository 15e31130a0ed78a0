package io.ottla.broker.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.monitoring.prometheus.MetricsEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;

/** Reads a node's own metrics. Those that clients have pushed are left out, since their labels may hold anything. */
public final class MetricsPage {
    private static final Pattern OWN = Pattern.compile("(# (HELP|TYPE) )?(ottla|jvm|process)_.*");
    private static final int TIMEOUT_MS = 10_000;
    private static final int BYTES_MAX = 32 << 20;

    private MetricsPage() {}

    /** @param listener as in {@code ottla.metrics.listener}, where an empty host stands for each address */
    public static List<String> at(Endpoint listener) throws IOException {
        Endpoint address = listener.host().isEmpty() ? new Endpoint("localhost", listener.port()) : listener;
        URI page = URI.create("http://" + address + MetricsEndpoint.PATH);
        var connection = (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        connection.setRequestProperty("Accept", "text/plain");
        List<String> lines;
        try (InputStream in = connection.getInputStream()) {
            lines = new String(in.readNBytes(BYTES_MAX), UTF_8)
                    .lines()
                    .filter(OWN.asMatchPredicate())
                    .toList();
        } catch (IOException e) {
            throw new IOException("cannot read " + page + ": " + e.getMessage(), e);
        } finally {
            connection.disconnect();
        }
        if (lines.isEmpty()) {
            throw new IOException(page + " has no metrics of Ottla");
        }
        return lines;
    }
}
