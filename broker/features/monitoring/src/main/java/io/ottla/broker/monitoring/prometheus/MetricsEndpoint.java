package io.ottla.broker.monitoring.prometheus;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.net.BindFailure;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.net.http.HttpPort;
import io.ottla.broker.net.http.RefusalNotes;
import io.ottla.broker.refusal.Refusals;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
 * <p>{@code /readyz?replicas} also waits until the node has caught up after its start. OPTIONS gets the
 * status of {@code /readyz} at each path but {@code /livez}.
 */
public final class MetricsEndpoint implements AutoCloseable {
    public static final String PATH = "/metrics";
    public static final String ALIVE_PATH = "/livez";
    public static final String READY_PATH = "/readyz";

    private static final String GET = "GET";
    private static final String HEAD = "HEAD";
    private static final String PLAIN_TEXT = "text/plain; charset=utf-8";

    /** A page takes many times its size while it is made. */
    private static final int PAGES_IN_MAKING_MAX = 2;

    /** The scrapes that wait must leave connections to health checks. */
    private static final int SCRAPES_MAX = 20;

    /** Beyond these, an address without a waiting scrape gets one of these places. */
    private static final int SPARE_SCRAPES = 5;

    /** An estimate of what a {@link PageSection} keeps while it is written. */
    private static final int SECTION_BYTES = 2 << 20;

    private final Metrics metrics;
    private final NameGuard guard;
    /** Reads the metrics that are measured only when a client asks for the page. */
    private volatile Supplier<List<Sample>> scraped = List::of;

    private volatile Supplier<PageSection> firstSection = () -> PageSection.EMPTY;
    /** Tells why the node is not ready. */
    private final Supplier<Optional<String>> lacking;

    /** Tells what the node has yet to copy after its start. */
    private volatile Supplier<Optional<String>> uncopied = () -> Optional.of("the node is starting");

    private final HttpPort listener;
    private final Semaphore scrapes = new Semaphore(SCRAPES_MAX);
    private final Semaphore spareScrapes = new Semaphore(SPARE_SCRAPES);

    /** The scrapes that each address has at the moment. Has no zeros. */
    private final Map<InetAddress, Integer> scrapesByAddress = new ConcurrentHashMap<>();

    private final Semaphore making = new Semaphore(PAGES_IN_MAKING_MAX, true);

    private final ExpositionFormatWriter text = PrometheusTextFormatWriter.create();
    private final ExpositionFormatWriter openMetrics = OpenMetricsTextFormatWriter.create();

    private MetricsEndpoint(Metrics metrics, NameGuard guard, Supplier<Optional<String>> lacking, HttpPort listener) {
        this.metrics = metrics;
        this.guard = guard;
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
    public static MetricsEndpoint open(
            String host, int port, Metrics metrics, NameGuard guard, Supplier<Optional<String>> lacking)
            throws IOException {
        HttpPort listener;
        try {
            listener = HttpPort.bind(
                    host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port), Optional.empty());
        } catch (IOException e) {
            throw new IOException(
                    "metrics cannot be served at " + host + ":" + port + ": "
                            + BindFailure.reason(e, "the key ottla.metrics.listener, or --metrics for a cluster"),
                    e);
        }
        MetricsEndpoint endpoint = new MetricsEndpoint(metrics, guard, lacking, listener);
        listener.start(endpoint::handle);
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

    /** Lets {@code ottla status} name the clients that this port refuses. */
    public void noteRefusalsIn(Refusals record) {
        listener.noteRefusals(new RefusalNotes(record, RefusalNotes.Port.METRICS));
    }

    public int port() {
        return listener.address().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.uri().getPath();
        if (exchange.isProbe()) {
            boolean isUp = path.startsWith(ALIVE_PATH) || lackFor(exchange).isEmpty();
            exchange.sendWithoutBody(isUp ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE);
        } else if (Stream.of(PATH, ALIVE_PATH, READY_PATH).noneMatch(path::startsWith)) {
            sendLine(exchange, HttpURLConnection.HTTP_NOT_FOUND, "there are only /metrics, /livez and /readyz");
        } else if (!exchange.method().equals(GET) && !exchange.method().equals(HEAD)) {
            exchange.setHeader("Allow", GET + ", " + HEAD + ", OPTIONS");
            exchange.sendWithoutBody(HttpURLConnection.HTTP_BAD_METHOD);
        } else if (path.startsWith(ALIVE_PATH)) {
            sendLine(exchange, HttpURLConnection.HTTP_OK, "alive");
        } else if (path.startsWith(READY_PATH)) {
            sendReadiness(exchange);
        } else if (sightOf(exchange) == NameGuard.Sight.NOTHING) {
            exchange.setHeader("WWW-Authenticate", "Bearer realm=\"Ottla\", error=\"invalid_token\"");
            sendLine(exchange, HttpURLConnection.HTTP_UNAUTHORIZED, "the token differs from ottla.metrics.secret");
        } else {
            sendMetrics(exchange);
        }
    }

    private NameGuard.Sight sightOf(HttpExchange exchange) {
        return guard.sightOf(exchange.header("Authorization"));
    }

    private static void sendLine(HttpExchange exchange, int status, String line) throws IOException {
        exchange.send(status, PLAIN_TEXT, (line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private void sendMetrics(HttpExchange exchange) throws IOException {
        InetAddress client = exchange.remoteAddress().getAddress();
        boolean isItsOnly = scrapesByAddress.merge(client, 1, Integer::sum) == 1;
        Semaphore place = scrapes.tryAcquire() ? scrapes : isItsOnly && spareScrapes.tryAcquire() ? spareScrapes : null;
        if (place == null) {
            endScrapeOf(client);
            String limit = "at most " + SCRAPES_MAX + " scrapes may wait for their pages: try again";
            sendLine(exchange, HttpURLConnection.HTTP_UNAVAILABLE, limit);
            return;
        }
        ExpositionFormatWriter format = openMetrics.accepts(exchange.header("Accept")) ? openMetrics : text;
        Optional<Rest> rest;
        try {
            rest = beginPage(exchange, format);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the endpoint closes");
        } finally {
            place.release();
            endScrapeOf(client);
        }
        // This waits for the client, and so comes after the places are given back.
        if (rest.isPresent()) {
            Writer lines = new BufferedWriter(new OutputStreamWriter(new PartStream(exchange), StandardCharsets.UTF_8));
            rest.get()
                    .first()
                    .writeTo(lines, format == text ? PageSection.Format.PROMETHEUS : PageSection.Format.OPEN_METRICS);
            lines.flush();
            exchange.sendPart(rest.get().own());
        }
    }

    private void endScrapeOf(InetAddress client) {
        scrapesByAddress.computeIfPresent(client, (same, count) -> count == 1 ? null : count - 1);
    }

    /** The body of a page that is sent in parts: the first section, and then the broker's own metrics. */
    private record Rest(PageSection first, byte[] own) {}

    /** Makes the page, and passes it to the port, which counts its memory. Returns empty if that was all of it. */
    private Optional<Rest> beginPage(HttpExchange exchange, ExpositionFormatWriter format)
            throws IOException, InterruptedException {
        making.acquire();
        try {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            List<Sample> samples = new ArrayList<>(metrics.snapshot());
            samples.addAll(scraped.get());
            boolean hasNames = sightOf(exchange) == NameGuard.Sight.NAMES;
            format.write(body, Exposition.of(hasNames ? samples : NameGuard.withoutNames(samples)));
            // The labels of metrics that clients have pushed may hold anything.
            PageSection first = hasNames ? firstSection.get() : PageSection.EMPTY;
            if (first == PageSection.EMPTY) {
                exchange.send(HttpURLConnection.HTTP_OK, format.getContentType(), body.toByteArray());
                return Optional.empty();
            }
            long keptBytes = (long) body.size() + SECTION_BYTES;
            exchange.beginParts(HttpURLConnection.HTTP_OK, format.getContentType(), new byte[0], keptBytes);
            return Optional.of(new Rest(first, body.toByteArray()));
        } finally {
            making.release();
        }
    }

    private Optional<String> lackFor(HttpExchange exchange) {
        return lacking.get().or(() -> hasParameter(exchange, "replicas") ? uncopied.get() : Optional.empty());
    }

    private void sendReadiness(HttpExchange exchange) throws IOException {
        Optional<String> lack = lackFor(exchange);
        if (lack.isPresent()) {
            sendLine(exchange, HttpURLConnection.HTTP_UNAVAILABLE, "not ready: " + lack.get());
        } else {
            sendLine(exchange, HttpURLConnection.HTTP_OK, "ready");
        }
    }

    private static boolean hasParameter(HttpExchange exchange, String name) {
        String query = exchange.uri().getRawQuery();
        return query != null
                && Stream.of(query.split("&")).anyMatch(part -> part.equals(name) || part.startsWith(name + "="));
    }

    /** Closes the endpoint, without waiting for requests in progress. */
    @Override
    public void close() {
        listener.close();
    }
}
