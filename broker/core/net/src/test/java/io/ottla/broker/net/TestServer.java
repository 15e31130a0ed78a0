package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.net.ServerSettings.Connections;
import io.ottla.broker.net.ServerSettings.ListenerLimits;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.storage.budget.Sender;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A network server on a free port of the loopback address. If a request begins with {@code echo}, the server sends it
 * back. Other requests wait in {@link #requests} until the test answers them.
 */
final class TestServer implements AutoCloseable {
    static final InFlightLimits ROOMY = InFlightLimits.of(1L << 30);

    static final Connections UNLIMITED =
            new Connections(Integer.MAX_VALUE, Integer.MAX_VALUE, Map.of(), Integer.MAX_VALUE, -1, ListenerLimits.NONE);

    private static final List<ListenAddress> LISTENERS = List.of(new ListenAddress("PLAINTEXT", "127.0.0.1", 0));
    private static final int MAX_FRAME_BYTES = 100 << 20;
    private static final long LOGIN_PATIENCE_MS = 30_000;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    final BlockingQueue<Exchange> requests = new LinkedBlockingQueue<>();
    /** While this is true, the server reads no requests. */
    final AtomicBoolean overloaded = new AtomicBoolean();

    final MetricsRegistry metrics = new MetricsRegistry();
    private final NetworkServer server;
    private volatile boolean isClosing;

    TestServer() throws IOException {
        this(ROOMY, UNLIMITED, MAX_FRAME_BYTES);
    }

    TestServer(InFlightLimits limits) throws IOException {
        this(limits, UNLIMITED, MAX_FRAME_BYTES);
    }

    TestServer(int maxFrameBytes) throws IOException {
        this(ROOMY, UNLIMITED, maxFrameBytes);
    }

    TestServer(Connections connections) throws IOException {
        this(ROOMY, connections, MAX_FRAME_BYTES);
    }

    TestServer(InFlightLimits limits, Connections connections) throws IOException {
        this(limits, connections, MAX_FRAME_BYTES);
    }

    TestServer(InFlightLimits limits, RequestHandler handler) throws IOException {
        this(limits, UNLIMITED, handler);
    }

    TestServer(InFlightLimits limits, Connections connections, RequestHandler handler) throws IOException {
        this.server = NetworkServer.bind(
                LISTENERS, settings(2, connections, MAX_FRAME_BYTES), limits, handler, overloaded::get, metrics);
        server.accept();
    }

    TestServer(ListenAddress listener, Connections connections) throws IOException {
        this.server = NetworkServer.bind(
                List.of(listener),
                settings(2, connections, MAX_FRAME_BYTES),
                ROOMY,
                this::handle,
                overloaded::get,
                metrics);
        server.accept();
    }

    /** Creates a server with one I/O loop for encrypted connections. */
    TestServer(TlsEndpoint tls) throws IOException {
        this(tls, Optional.empty());
    }

    /** Creates a server for encrypted connections whose clients may have to log in. */
    TestServer(TlsEndpoint tls, Optional<Supplier<Login>> logins) throws IOException {
        this(Optional.of(tls), logins, LOGIN_PATIENCE_MS);
    }

    /** @param loginPatienceMs the time that a client has to log in */
    TestServer(Optional<TlsEndpoint> tls, Optional<Supplier<Login>> logins, long loginPatienceMs) throws IOException {
        this.server = NetworkServer.bind(
                List.of(new ListenAddress("SSL", "127.0.0.1", 0, false, tls, logins)),
                settings(1, UNLIMITED, MAX_FRAME_BYTES),
                ROOMY,
                this::handle,
                overloaded::get,
                metrics);
        server.accept(loginPatienceMs);
    }

    private TestServer(InFlightLimits limits, Connections connections, int maxFrameBytes) throws IOException {
        this.server = NetworkServer.bind(
                LISTENERS, settings(2, connections, maxFrameBytes), limits, this::handle, overloaded::get, metrics);
        server.accept();
    }

    /** Creates a server whose loops do not measure their load. The test calls {@link IoLoops#balance}. */
    TestServer(int loopsMin, int loopsMax) throws IOException {
        ServerSettings fixed = settings(loopsMax, UNLIMITED, MAX_FRAME_BYTES);
        var settings = new ServerSettings(loopsMax, fixed.sockets(), UNLIMITED, fixed.requests(), loopsMin);
        this.server = NetworkServer.bind(LISTENERS, settings, ROOMY, this::handle, overloaded::get, metrics);
        server.accept(LOGIN_PATIENCE_MS);
    }

    private static ServerSettings settings(int loops, Connections connections, int maxFrameBytes) {
        return new ServerSettings(
                loops,
                new ServerSettings.Sockets(-1, -1, 50),
                connections,
                new ServerSettings.Requests(maxFrameBytes, -1));
    }

    private void handle(Exchange exchange) {
        if (text(exchange).startsWith("echo")) {
            exchange.answer(RawResponse.of(text(exchange)));
        } else {
            requests.add(exchange);
            if (isClosing) {
                answerOpenRequests();
            }
        }
    }

    static byte[] bytes(Exchange exchange) {
        ByteBuffer frame = exchange.bytes();
        byte[] bytes = new byte[frame.remaining()];
        frame.get(bytes);
        return bytes;
    }

    static String text(Exchange exchange) {
        return new String(bytes(exchange), StandardCharsets.UTF_8);
    }

    InetSocketAddress address() {
        return server.listeners().getFirst().address();
    }

    /** Holds for the connections that come after this call. */
    TrafficSource countTraffic() {
        return server.countTraffic();
    }

    IoLoops loops() {
        return server.loops();
    }

    /** Asks each connection to move to the other I/O loop. */
    void swapLoops() {
        for (int index = 0; index < 2; index++) {
            IoLoop from = server.loops().at(index);
            IoLoop to = server.loops().at(1 - index);
            from.eventLoop().execute(() -> from.handOver(LoopPlan.Amount.ALL, to));
        }
    }

    List<Crowd> crowds() {
        return server.crowds();
    }

    Optional<Sender> largestHolder() {
        return server.largestHolder();
    }

    void limit(Connections connections) {
        server.limit(connections);
    }

    /** The memory of all buffers that are in use. */
    long bufferBytes() {
        return server.bufferBytesInUse();
    }

    long requestBytesInFlight() {
        return level("requests_in_flight_bytes");
    }

    /** Waits until there are exactly {@code count} connections. */
    void awaitConnections(long count) {
        Await.until(() -> level("connections") == count);
    }

    /** Waits until requests take at least {@code bytes}, unfinished ones included. */
    void awaitRequestBytes(long bytes) {
        Await.until(() -> requestBytesInFlight() >= bytes);
    }

    /** Waits until the memory of all requests is given back, which may take a moment after the end of a connection. */
    void awaitNoRequestBytes() {
        Await.until(() -> requestBytesInFlight() == 0);
    }

    void awaitBadFrame() {
        Await.until(() -> NetworkMetrics.of(metrics).badFrames().sum() > 0);
    }

    /** Ends the I/O loops, and leaves open requests unanswered. */
    void closeAtOnce() {
        server.close();
    }

    boolean drain(Duration patience) {
        try {
            return server.drain(patience);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private long level(String name) {
        return metrics.snapshot().stream()
                .filter(sample -> sample.name().equals(MetricName.of(name)))
                .mapToLong(sample -> ((Sample.Level) sample).value())
                .findFirst()
                .orElseThrow();
    }

    FrameClient connect() throws IOException {
        return new FrameClient(address());
    }

    /** The next request, in the order of arrival. */
    Exchange next() throws InterruptedException {
        Exchange exchange = requests.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(exchange).as("a request").isNotNull();
        return exchange;
    }

    private void answerOpenRequests() {
        for (Exchange open = requests.poll(); open != null; open = requests.poll()) {
            open.answer(new Answer.Nothing(0));
        }
    }

    /** Answers all open requests, closes the server and checks that all buffers were released. */
    @Override
    public void close() {
        overloaded.set(false);
        isClosing = true;
        answerOpenRequests();
        drain(PATIENCE);
        server.close();
        assertThat(server.buffersInUse()).as("buffers in use").isZero();
    }
}
