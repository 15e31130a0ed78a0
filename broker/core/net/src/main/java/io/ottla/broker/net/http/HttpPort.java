package io.ottla.broker.net.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.ottla.broker.net.tls.HandshakeTurns;
import io.ottla.broker.net.tls.TlsSockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A port that serves HTTP or HTTPS, within {@link HttpLimits}. It binds first, and answers from its start on. Called by
 * the threads that start and stop the node.
 *
 * <p>Each port has an I/O loop of its own, which also computes its handshakes. So its clients delay neither Kafka's
 * listeners nor the other ports.
 */
public final class HttpPort implements AutoCloseable {
    private static final int BACKLOG = 1_000;
    private static final long END_PATIENCE_MS = 5_000;

    /** Without a limit, each client that does not read could hold megabytes of the kernel's memory. */
    private static final int SEND_BUFFER_BYTES = 128 << 10;

    private static final int READ_BYTES_MIN = 512;
    private static final int READ_BYTES_MAX = 8 << 10;

    /** A head that has arrived is read in one turn. Otherwise it counts as unfinished, and may be evicted. */
    private static final int READS_IN_A_TURN = 16;

    /** The pool has chunks of 256 KiB, since the port's buffers are small. */
    private static final int POOL_PAGE_BYTES = 8192;

    private static final int POOL_CHUNK_PAGES_LOG2 = 5;

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("ottla-http"), NioIoHandler.newFactory());
    private final HandshakeTurns handshakes = new HandshakeTurns(this::runInNextTurn);
    private final Optional<TlsSockets> tls;
    private final ExecutorService threads;
    private final Occupancy occupancy;
    private final Channel listener;
    private final InetSocketAddress address;
    private volatile Handler handler;
    private volatile Optional<RefusalNotes> notes = Optional.empty();

    /** Answers requests, each on a thread of its own. */
    @FunctionalInterface
    public interface Handler {
        void handle(HttpExchange exchange) throws IOException;
    }

    HttpPort(InetSocketAddress wanted, Optional<TlsSockets> tls, ExecutorService threads, HttpLimits limits)
            throws IOException {
        this.tls = tls;
        this.threads = threads;
        this.occupancy = new Occupancy(limits);
        ChannelFuture bound = bootstrap().bind(wanted).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            throw bound.cause() instanceof IOException failure
                    ? failure
                    : new SocketException(wanted.isUnresolved() ? "Unresolved address" : "" + bound.cause());
        }
        this.listener = bound.channel();
        this.address = (InetSocketAddress) listener.localAddress();
    }

    /**
     * Binds a port whose requests run on virtual threads.
     *
     * @param tls empty for plain HTTP
     */
    public static HttpPort bind(InetSocketAddress address, Optional<TlsSockets> tls) throws IOException {
        return new HttpPort(address, tls, Executors.newVirtualThreadPerTaskExecutor(), HttpLimits.ofThisProcess());
    }

    private ServerBootstrap bootstrap() {
        return new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(
                        ChannelOption.ALLOCATOR,
                        new PooledByteBufAllocator(true, 1, 1, POOL_PAGE_BYTES, POOL_CHUNK_PAGES_LOG2, 0, 0, false))
                .childOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, 4 * READ_BYTES_MIN, READ_BYTES_MAX)
                                .maxMessagesPerRead(READS_IN_A_TURN))
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_SNDBUF, SEND_BUFFER_BYTES)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        setUp(channel);
                    }
                });
    }

    private void setUp(SocketChannel channel) {
        if (tls.isPresent()) {
            tls.get().encryptAccepted(channel.pipeline(), handshakes);
        }
        channel.pipeline()
                .addLast(
                        new HttpResponseEncoder(),
                        new HttpConnection(
                                occupancy,
                                new Transport(channel, tls.isPresent()),
                                notes,
                                exchange -> threads.execute(() -> exchange.handleBy(handler))));
    }

    /** A task that another one adds by {@code execute} would run in the same turn. */
    private void runInNextTurn(Runnable task) {
        var unused = loop.schedule(task, 0, TimeUnit.MILLISECONDS);
    }

    /** The bound address, with the real port. */
    public InetSocketAddress address() {
        return address;
    }

    /** The most requests that the port lets its handler work on at once. */
    public int requestsMax() {
        return occupancy.limits().handledMax(false);
    }

    /** The threads of the requests. Closing the port interrupts all their tasks. */
    public ExecutorService threads() {
        return threads;
    }

    /** Lets the operator hear of the refusals of later connections. */
    public void noteRefusals(RefusalNotes given) {
        notes = Optional.of(given);
    }

    /** Begins to accept connections. */
    public void start(Handler given) {
        handler = given;
        long checkMs = occupancy.limits().checkMs();
        var unused = loop.scheduleWithFixedDelay(occupancy::check, checkMs, checkMs, TimeUnit.MILLISECONDS);
        listener.config().setAutoRead(true);
    }

    /** For tests, which let time pass on the {@link #loop}. */
    Occupancy occupancy() {
        return occupancy;
    }

    EventLoopGroup loop() {
        return loop;
    }

    /** Closes the port and its connections, and interrupts the requests in progress without waiting for them. */
    @Override
    public void close() {
        loop.shutdownGracefully(0, END_PATIENCE_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly(END_PATIENCE_MS);
        threads.shutdownNow();
    }
}
