package io.ottla.broker.net.dispatch;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.NetworkServer;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.net.tls.TlsEndpoint;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * For tests: a server that answers requests with the given handlers. Listens on a free port of the loopback address.
 */
public final class DispatchServer implements AutoCloseable {
    private static final int NO_LIMIT = Integer.MAX_VALUE;
    private static final ListenAddress PLAIN = new ListenAddress("PLAINTEXT", "127.0.0.1", 0);

    private final MetricsRegistry metrics = new MetricsRegistry();
    private final AtomicInteger shardWaits = new AtomicInteger();
    private final NetworkServer server;

    public DispatchServer(List<ApiHandler<?, ?>> handlers) throws IOException {
        this(handlers, new ScriptedQuota(false, 0));
    }

    public DispatchServer(List<ApiHandler<?, ?>> handlers, TlsEndpoint tls) throws IOException {
        this(
                new HandlerTable(handlers),
                new ScriptedQuota(false, 0),
                new ListenAddress("SSL", "127.0.0.1", 0, false, Optional.of(tls), Optional.empty()));
    }

    DispatchServer(List<ApiHandler<?, ?>> handlers, RequestQuota quota) throws IOException {
        this(new HandlerTable(handlers), quota, PLAIN);
    }

    DispatchServer(HandlerTable handlers) throws IOException {
        this(handlers, new ScriptedQuota(false, 0), PLAIN);
    }

    private DispatchServer(HandlerTable handlers, RequestQuota quota, ListenAddress listener) throws IOException {
        ServerSettings settings = new ServerSettings(
                1,
                new ServerSettings.Sockets(-1, -1, 50),
                new ServerSettings.Connections(
                        NO_LIMIT, NO_LIMIT, Map.of(), NO_LIMIT, -1, ServerSettings.ListenerLimits.NONE),
                new ServerSettings.Requests(1 << 20, -1));
        Dispatcher dispatcher = new Dispatcher(
                handlers, Authorizer.NONE, quota, metrics, RequestProbe.NONE, shardWaits::incrementAndGet);
        this.server = NetworkServer.bind(List.of(listener), settings, dispatcher, () -> false, metrics);
        server.accept();
    }

    public int port() {
        return server.listeners().getFirst().address().getPort();
    }

    FrameClient connect() throws IOException {
        return new FrameClient(server.listeners().getFirst().address());
    }

    long count(String name, String label, String value) {
        return metrics.snapshot().stream()
                .filter(sample -> sample.name().name().equals(name))
                .filter(sample -> value.equals(sample.name().labels().get(label)))
                .mapToLong(sample -> ((Sample.Count) sample).sum())
                .sum();
    }

    /** How often a request has kept its thread until the shards were done. */
    int shardWaits() {
        return shardWaits.get();
    }

    public long connectionsAccepted() {
        return metrics.counter(MetricName.of("connections_accepted_total")).sum();
    }

    long timesRecorded(String api) {
        return metrics.histogram(MetricName.of("request_time_us", "api", api))
                .snapshot()
                .count();
    }

    @Override
    public void close() {
        server.close();
    }
}
