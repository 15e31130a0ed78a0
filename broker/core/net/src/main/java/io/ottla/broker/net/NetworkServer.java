package io.ottla.broker.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PoolArenaMetric;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.refusal.Refusals;
import io.ottla.storage.budget.Sender;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker's listeners, I/O loops and connections. It starts in two steps, so that the ports are known before clients
 * connect: {@link #bind}, then {@link #accept}. Called by the thread that starts the broker, and by the one that stops
 * it. Any thread may call {@link #limit}.
 */
public final class NetworkServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkServer.class);
    private static final Duration LOOPS_END_PATIENCE = Duration.ofSeconds(5);
    private static final long DRAIN_POLL_MS = 5;

    /** The time within which a new client must log in. */
    private static final long LOGIN_PATIENCE_MS = 30_000;

    /**
     * Pooled buffers come from chunks of 2 MiB, in one pool for each I/O loop. Java fills each new chunk with zeros. So
     * even a chunk that is hardly used takes all of its memory. That is why the chunks are small. Larger buffers are
     * allocated outside of the pool.
     */
    private static final int POOL_PAGE_BYTES = 8192;

    private static final int POOL_CHUNK_PAGES_LOG2 = 8;
    private static final int POOLS_MAX = 16;

    private final ServerSettings settings;
    private final NetworkContext context;
    private final ConnectionPlaces places;
    private final Admission admission;
    private final PooledByteBufAllocator allocator;
    private final IoLoops loops;
    /** The loop that accepts the connections of all listeners, and owns the {@link #admission}. */
    private final EventLoop acceptor;

    private final List<Channel> serverChannels = new ArrayList<>();
    private final List<BoundListener> listeners = new ArrayList<>();
    private final AtomicLong nextConnectionId = new AtomicLong();
    private volatile NetworkProbe probe = NetworkProbe.NONE;
    private volatile boolean countsTraffic;
    private volatile Refusals refusals;
    private boolean hasLogins;

    /**
     * @param hasTls whether a listener has TLS. Then buffers on the heap are pooled, too, because Java encrypts into
     *     them
     */
    private NetworkServer(ServerSettings settings, NetworkContext context, boolean hasTls) {
        this.settings = settings;
        this.context = context;
        this.places = new ConnectionPlaces(settings.connections());
        this.admission = new Admission(places);
        int pools = Math.min(settings.ioThreads(), POOLS_MAX);
        this.allocator = new PooledByteBufAllocator(
                true,
                hasTls ? pools : 0,
                pools,
                POOL_PAGE_BYTES,
                POOL_CHUNK_PAGES_LOG2,
                PooledByteBufAllocator.defaultSmallCacheSize(),
                PooledByteBufAllocator.defaultNormalCacheSize(),
                PooledByteBufAllocator.defaultUseCacheForAllThreads());
        this.loops = new IoLoops(settings, allocator);
        this.acceptor = loops.inTurn();
    }

    /**
     * Opens all listeners, without accepting connections yet.
     *
     * @param handler handles the requests, on the I/O loops
     * @param overloaded whether too much work waits for the threads that own the partitions. No requests are read then.
     *     Called often, by the I/O loops
     * @throws IOException when a listener cannot be opened; none stays open then
     */
    public static NetworkServer bind(
            List<ListenAddress> listeners,
            ServerSettings settings,
            RequestHandler handler,
            BooleanSupplier overloaded,
            Metrics metrics)
            throws IOException {
        return bind(listeners, settings, InFlightLimits.of(settings.requests()), handler, overloaded, metrics);
    }

    static NetworkServer bind(
            List<ListenAddress> listeners,
            ServerSettings settings,
            InFlightLimits limits,
            RequestHandler handler,
            BooleanSupplier overloaded,
            Metrics metrics)
            throws IOException {
        Backpressure backpressure = new Backpressure(limits, overloaded);
        NetworkContext context = new NetworkContext(
                handler,
                limits,
                backpressure,
                NetworkMetrics.of(metrics),
                settings.requests().maxFrameBytes(),
                new CostlyWork(settings.ioThreads(), limits),
                ConcurrentHashMap.newKeySet());
        boolean hasTls = false;
        for (ListenAddress listener : listeners) {
            hasTls |= listener.tls().isPresent();
        }
        NetworkServer server = new NetworkServer(settings, context, hasTls);
        server.recordIn(new Refusals(new MetricsRegistry(), () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
        try {
            for (ListenAddress listener : listeners) {
                server.open(listener, new Admission.Door(listener.name(), usersOf(listener, listeners)));
            }
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
        metrics.gauge(MetricName.of("connections"), server.admission::served);
        metrics.gauge(MetricName.of("connections_heap_bytes"), context.costly().connections()::usedBytes);
        metrics.gauge(MetricName.of("requests_in_flight_bytes"), backpressure::requestBytes);
        metrics.gauge(MetricName.of("network_threads"), server.loops::serving);
        return server;
    }

    private static Admission.Users usersOf(ListenAddress listener, List<ListenAddress> all) {
        if (listener.isForBrokers()) {
            return Admission.Users.BROKERS;
        }
        return all.size() == 1 ? Admission.Users.BOTH : Admission.Users.CLIENTS;
    }

    /** One of the I/O loops, for connections to other nodes. It ends with this server. */
    public EventLoop loop() {
        return loops.inTurn();
    }

    /** A different loop for each index, as far as the limit allows. */
    public EventLoop loop(int index) {
        return loops.at(index).eventLoop();
    }

    /** A loop for copying history. It is not the first one, which serves all clients of a quiet broker. */
    public EventLoop catchUpLoop(int index) {
        return loops.besideFirst(index).eventLoop();
    }

    IoLoops loops() {
        return loops;
    }

    /** The pool of the I/O loops. */
    public ByteBufAllocator buffers() {
        return allocator;
    }

    /** The open listeners, in the order of the settings. */
    public List<BoundListener> listeners() {
        return List.copyOf(listeners);
    }

    /** Changes the limits on connections, except for the idle time. Called from any thread. */
    public void limit(ServerSettings.Connections connections) {
        places.limit(connections);
        LateTasks.offer(acceptor, admission::serveWaiting);
    }

    /** The sender that holds most of the requests' heap, if requests have lately waited for seconds. For any thread. */
    public Optional<Sender> largestHolder() {
        return context.costly().waits().largestHolder();
    }

    /** The connections that hinder others at present. Called from any thread. */
    public List<Crowd> crowds() {
        Map<InetAddress, Integer> slow = new HashMap<>();
        context.slowReaders().forEach(reader -> slow.merge(reader.remote().getAddress(), 1, Integer::sum));
        List<Crowd> crowds = new ArrayList<>();
        Crowd.of(Crowd.Shortage.FILES, slow).ifPresent(crowds::add);
        if (admission.isCrowded()) {
            Crowd.of(Crowd.Shortage.PLACES, places.takenByAddress()).ifPresent(crowds::add);
        }
        return crowds;
    }

    /** Limits how often each address may connect. */
    public void enforce(AddressQuota quota) {
        places.enforce(quota);
    }

    /** Replaces this server's own record of refusals by that of its node. Called before {@link #accept}. */
    public void recordIn(Refusals given) {
        refusals = given;
    }

    /** Reports the loops and their connections. Called before {@link #accept}. */
    public void reportTo(NetworkProbe given) {
        probe = given;
        loops.forAll(loop -> loop.eventLoop().execute(() -> given.loopRunsOn(Thread.currentThread())));
    }

    /** Makes the loops count the traffic of each user and client id. Called before {@link #accept}. */
    public TrafficSource countTraffic() {
        countsTraffic = true;
        return () -> loops.all().stream().map(IoLoop::takeTraffic).toList();
    }

    /** Begins to accept connections. */
    public void accept() {
        loops.followLoad();
        accept(LOGIN_PATIENCE_MS);
    }

    void accept(long loginPatienceMs) {
        long maxIdleMs = settings.connections().maxIdleMs();
        if (maxIdleMs >= 0) {
            loops.forAll(loop -> loop.closeIdle(maxIdleMs));
        }
        loops.forAll(loop -> loop.closeStalled(context.limits().stalledMs()));
        if (hasLogins) {
            loops.forAll(loop -> loop.closeStrangers(loginPatienceMs));
        }
        serverChannels.forEach(channel -> channel.config().setAutoRead(true));
    }

    /**
     * Closes the listeners, reads no more requests, and waits until those in flight are answered and the answers sent.
     *
     * @return false when some were not answered within {@code patience}
     */
    public boolean drain(Duration patience) throws InterruptedException {
        closeListeners();
        loops.forAll(loop -> loop.eventLoop().execute(() -> loop.closeAll(CloseWhen.ANSWERED)));
        long deadlineNs = System.nanoTime() + patience.toNanos();
        while (places.taken() > 0 && System.nanoTime() - deadlineNs < 0) {
            TimeUnit.MILLISECONDS.sleep(DRAIN_POLL_MS);
        }
        return places.taken() == 0;
    }

    /** Closes all connections and ends the I/O loops. Waits for them. A second call does nothing. */
    @Override
    public void close() {
        if (loops.hasEnded()) {
            return;
        }
        closeListeners();
        loops.forAll(loop -> loop.eventLoop().execute(() -> {
            loop.closeAll(CloseWhen.NOW);
            loop.release();
        }));
        context.costly().threads().end(LOOPS_END_PATIENCE);
        loops.end(LOOPS_END_PATIENCE);
    }

    /**
     * The number of buffers that are not released. Exact only after the I/O loops have ended, since they keep some for
     * reuse.
     */
    long buffersInUse() {
        return allocator.metric().directArenas().stream()
                        .mapToLong(PoolArenaMetric::numActiveAllocations)
                        .sum()
                + allocator.metric().heapArenas().stream()
                        .mapToLong(PoolArenaMetric::numActiveAllocations)
                        .sum();
    }

    /** The direct memory of the pooled buffers that are not released, in bytes. */
    long bufferBytesInUse() {
        return allocator.metric().directArenas().stream()
                .mapToLong(PoolArenaMetric::numActiveBytes)
                .sum();
    }

    private void open(ListenAddress listener, Admission.Door door) throws IOException {
        InetSocketAddress wanted = listener.host().isEmpty()
                ? new InetSocketAddress(listener.port())
                : new InetSocketAddress(listener.host(), listener.port());
        ChannelFuture opened = bootstrap(listener, door).bind(wanted).awaitUninterruptibly();
        if (!opened.isSuccess()) {
            throw new IOException(
                    "listener " + listener.name() + " cannot be opened at " + listener.host() + ":" + listener.port()
                            + ": " + BindFailure.reason(wanted, opened.cause()),
                    opened.cause());
        }
        Channel channel = opened.channel();
        serverChannels.add(channel);
        hasLogins |= listener.logins().isPresent();
        InetSocketAddress bound = (InetSocketAddress) channel.localAddress();
        listeners.add(new BoundListener(listener.name(), bound));
        if (listener.host().equalsIgnoreCase("localhost")) {
            openAtOtherAddresses(listener, door, bound);
        }
    }

    /**
     * Opens the other addresses of "localhost". It may have an IPv4 and an IPv6 address, and some clients try only the
     * first.
     */
    private void openAtOtherAddresses(ListenAddress listener, Admission.Door door, InetSocketAddress bound)
            throws UnknownHostException {
        for (InetAddress other : InetAddress.getAllByName(listener.host())) {
            if (other.equals(bound.getAddress())) {
                continue;
            }
            ChannelFuture opened =
                    bootstrap(listener, door).bind(other, bound.getPort()).awaitUninterruptibly();
            if (opened.isSuccess()) {
                serverChannels.add(opened.channel());
            } else {
                LOG.warn(
                        "Listener {} is not open at {} port {}: {}. Clients that try only this address of localhost"
                                + " cannot connect",
                        listener.name(),
                        other.getHostAddress(),
                        bound.getPort(),
                        opened.cause().getMessage());
            }
        }
    }

    private ServerBootstrap bootstrap(ListenAddress listener, Admission.Door door) {
        ServerSettings.Sockets sockets = settings.sockets();
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(acceptor, loops.group())
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, sockets.backlog())
                .handler(new AcceptGate(door, places, admission, () -> refusals))
                .childOption(ChannelOption.ALLOCATOR, allocator)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ConnectionSetup(listener));
        if (sockets.sendBufferBytesAt(listener) > 0) {
            bootstrap.childOption(ChannelOption.SO_SNDBUF, sockets.sendBufferBytesAt(listener));
        }
        if (sockets.receiveBufferBytes() > 0) {
            // Set on the listening socket too, since a window of more than 64 KiB is negotiated while connecting.
            bootstrap.option(ChannelOption.SO_RCVBUF, sockets.receiveBufferBytes());
            bootstrap.childOption(ChannelOption.SO_RCVBUF, sockets.receiveBufferBytes());
        }
        return bootstrap;
    }

    private void closeListeners() {
        serverChannels.forEach(channel -> channel.close().awaitUninterruptibly());
        serverChannels.clear();
    }

    private static java.nio.channels.SocketChannel socketOf(Channel channel) {
        return (java.nio.channels.SocketChannel) ((AbstractNioChannel.NioUnsafe) channel.unsafe()).ch();
    }

    /** Sets up a new connection. */
    private final class ConnectionSetup extends ChannelInitializer<SocketChannel> {
        private final ListenAddress listener;

        private ConnectionSetup(ListenAddress listener) {
            this.listener = listener;
        }

        @Override
        protected void initChannel(SocketChannel channel) {
            ConnectionInfo info = new ConnectionInfo(
                    nextConnectionId.getAndIncrement(),
                    listener.name(),
                    channel.localAddress(),
                    channel.remoteAddress(),
                    new Attachments(refusals, listener.protocol()));
            IoLoop loop = loops.of(channel.eventLoop());
            Login login =
                    listener.logins().isPresent() ? listener.logins().get().get() : null;
            Connection connection = new Connection(info, channel, context, loop, login);
            if (channel.hasAttr(AcceptGate.CLAIM)) {
                connection.needPlace(channel.attr(AcceptGate.CLAIM).get());
            }
            if (countsTraffic) {
                connection.answers().countTraffic(login != null);
            }
            probe.connected(listener.name());
            channel.closeFuture().addListener(closed -> {
                probe.disconnected(listener.name());
                info.attachments().closed();
            });
            context.metrics().connectionsAccepted().increment();
            if (listener.tls().isPresent()) {
                TlsSetup.encrypt(channel.pipeline(), listener.tls().get(), connection);
            } else {
                channel.config().setRecvByteBufAllocator(connection.reader());
                connection.bypassHandlers(socketOf(channel));
            }
            channel.pipeline().addLast(connection.reader(), connection);
            loop.add(connection);
            connection.kept().noteSocket(listener.tls().isPresent());
        }
    }
}
