package io.ottla.broker.observe.prometheus;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.net.BindFailure;
import io.ottla.broker.observe.web.Answers;
import io.ottla.broker.observe.web.HttpListener;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves three pages over HTTP. The threads that start and stop the broker also open and close this endpoint. Requests
 * have threads of their own.
 *
 * <pre>
 *   /metrics  the broker's metrics, as OpenMetrics or in the older text format of Prometheus
 *   /livez    200 while the process answers
 *   /readyz   200 while the node is ready for work; otherwise 503, and a line that says what it lacks
 * </pre>
 *
 * <p>{@code /readyz?replicas} also waits until the node has caught up after its start.
 */
public final class MetricsEndpoint implements AutoCloseable {
    public static final String PATH = "/metrics";
    public static final String ALIVE_PATH = "/livez";
    public static final String READY_PATH = "/readyz";

    private static final Logger LOG = LoggerFactory.getLogger(MetricsEndpoint.class);
    private static final String GET = "GET";
    private static final String HEAD = "HEAD";
    private static final String PLAIN_TEXT = "text/plain; charset=utf-8";

    private final Metrics metrics;
    /** Reads the metrics that are measured only when a client asks for the page. */
    private volatile Supplier<List<Sample>> scraped = List::of;

    private volatile Supplier<PageSection> firstSection = () -> PageSection.EMPTY;
    /** Tells why the node is not ready. */
    private final Supplier<Optional<String>> lacking;

    /** Tells what the node has yet to copy after its start. */
    private volatile Supplier<Optional<String>> uncopied = () -> Optional.of("the node is starting");

    private final HttpListener listener;

    private final ExpositionFormatWriter text = PrometheusTextFormatWriter.create();
    private final ExpositionFormatWriter openMetrics = OpenMetricsTextFormatWriter.create();

    /** An answer: its status, the type and length of its body, and the body. */
    private record Page(int status, String type, int length, Answers.Content body) {
        static Page of(int status, String type, byte[] bytes) {
            return new Page(status, type, bytes.length, out -> out.write(bytes));
        }

        static Page line(int status, String text) {
            return of(status, PLAIN_TEXT, (text + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Makes the answer to a request. */
    @FunctionalInterface
    private interface PageWriter {
        Page write(HttpExchange exchange) throws IOException;
    }

    private MetricsEndpoint(Metrics metrics, Supplier<Optional<String>> lacking, HttpListener listener) {
        this.metrics = metrics;
        this.lacking = lacking;
        this.listener = listener;
    }

    /**
     * Starts to serve.
     *
     * @param host empty for all addresses
     * @param port 0 for any free port
     * @param lacking returns what the node lacks to be ready, in words; empty when it is ready. Called on any thread
     * @throws IOException when it cannot listen there
     */
    public static MetricsEndpoint open(String host, int port, Metrics metrics, Supplier<Optional<String>> lacking)
            throws IOException {
        HttpListener listener;
        try {
            listener = HttpListener.bind(
                    host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port),
                    HttpListener.DEFAULT_BACKLOG);
        } catch (IOException e) {
            throw new IOException(
                    "metrics cannot be served at " + host + ":" + port + ": "
                            + BindFailure.reason(e, "the key ottla.metrics.listener, or --metrics for a cluster"),
                    e);
        }
        MetricsEndpoint endpoint = new MetricsEndpoint(metrics, lacking, listener);
        listener.start(Map.of(
                PATH, handlerOf(endpoint::metrics),
                ALIVE_PATH, handlerOf(exchange -> Page.line(HttpURLConnection.HTTP_OK, "alive")),
                READY_PATH, handlerOf(endpoint::readiness)));
        return endpoint;
    }

    /** Adds {@code samples} to the page of metrics. Each scrape calls the supplier, on any thread. */
    public void serveAlso(Supplier<List<Sample>> samples) {
        scraped = samples;
    }

    /** Begins the page of metrics with a section. Each scrape calls the supplier, on any thread. */
    public void serveFirst(Supplier<PageSection> section) {
        firstSection = section;
    }

    /** Lets {@code /readyz?replicas} wait while {@code lack} gives a reason. Only a ready node calls it, on any thread. */
    public void awaitReplicas(Supplier<Optional<String>> lack) {
        uncopied = lack;
    }

    public int port() {
        return listener.address().getPort();
    }

    private static HttpHandler handlerOf(PageWriter writer) {
        return exchange -> answer(exchange, writer);
    }

    private static void answer(HttpExchange exchange, PageWriter writer) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            if (!method.equals(GET) && !method.equals(HEAD)) {
                exchange.getResponseHeaders().set("Allow", GET + ", " + HEAD);
                Answers.sendWithoutBody(exchange, HttpURLConnection.HTTP_BAD_METHOD);
                return;
            }
            Page page = writer.write(exchange);
            Answers.send(exchange, page.status(), page.type(), page.length(), page.body());
        } catch (RuntimeException e) {
            // The HTTP server would close the connection without a log line.
            LOG.error("A request for {} failed", exchange.getHttpContext().getPath(), e);
            throw e;
        }
    }

    private Page metrics(HttpExchange exchange) throws IOException {
        String accepted = exchange.getRequestHeaders().getFirst("Accept");
        ExpositionFormatWriter format = openMetrics.accepts(accepted) ? openMetrics : text;
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        List<Sample> samples = new ArrayList<>(metrics.snapshot());
        samples.addAll(scraped.get());
        format.write(body, Exposition.of(samples));
        PageSection first = firstSection.get();
        if (first == PageSection.EMPTY) {
            return Page.of(HttpURLConnection.HTTP_OK, format.getContentType(), body.toByteArray());
        }
        return new Page(HttpURLConnection.HTTP_OK, format.getContentType(), Answers.UNKNOWN_LENGTH, out -> {
            Writer lines = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
            first.writeTo(lines, format == text ? PageSection.Format.PROMETHEUS : PageSection.Format.OPEN_METRICS);
            lines.flush();
            body.writeTo(out);
        });
    }

    private Page readiness(HttpExchange exchange) {
        return lacking.get()
                .or(() -> hasParameter(exchange, "replicas") ? uncopied.get() : Optional.empty())
                .map(lack -> Page.line(HttpURLConnection.HTTP_UNAVAILABLE, "not ready: " + lack))
                .orElseGet(() -> Page.line(HttpURLConnection.HTTP_OK, "ready"));
    }

    private static boolean hasParameter(HttpExchange exchange, String name) {
        String query = exchange.getRequestURI().getRawQuery();
        return query != null
                && Stream.of(query.split("&")).anyMatch(part -> part.equals(name) || part.startsWith(name + "="));
    }

    /** Closes the endpoint, without waiting for requests in progress. */
    @Override
    public void close() {
        listener.close();
    }
}
