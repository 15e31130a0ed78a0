package io.ottla.broker.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.RecvByteBufAllocator;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.net.tls.TlsShortcut;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;

/**
 * One attempt to connect to a node, and the connection if it succeeds. It tries all addresses of the node's name in
 * turn. Used on the event loop only. A virtual thread looks up the name and prepares the login, since both may take
 * long.
 */
final class PeerSocket extends ChannelInboundHandlerAdapter {
    /** TLS needs each read twice in memory. Larger ones would make the pool allocate and free a chunk again and again. */
    private static final RecvByteBufAllocator ENCRYPTED_READ_SIZES =
            new AdaptiveRecvByteBufAllocator(64, 2 << 10, 128 << 10).maxMessagesPerRead(64);

    private final SocketLoop loop;
    private final Events events;
    private final Optional<TlsEndpoint> tls;
    private final Optional<ClientLogin> login;
    private final ReadsInPlace reads;
    private Channel channel;
    /** Null without TLS, and until the end of the handshake. */
    private TlsShortcut shortcut;
    /** The last write to the channel; null before the first. */
    private ChannelFuture lastWrite;

    private InetAddress address;
    private boolean isClosed;
    private boolean isRefused = true;
    private String whyLost = "it closed the connection";

    /** Receives the events of the socket until {@link PeerSocket#close}. */
    interface Events {
        void connected();

        void connectFailed(Refusal.Cause cause, String detail);

        /** @param bytes valid only during this call */
        void received(ByteBuffer bytes);

        /** See {@link ResponseFrames#awaitedBytes}. */
        default ByteBuffer awaitedBytes() {
            return null;
        }

        void lost(String why);

        /** The connection has encrypted so much that it must be replaced. Only with TLS. */
        default void keyWorn() {}
    }

    /** Finds the addresses of a host; usually {@link InetAddress#getAllByName}. */
    @FunctionalInterface
    interface HostNames {
        InetAddress[] addressesOf(String host) throws UnknownHostException;

        /** The same addresses, rotated so that {@code last} comes last if the host has it. It may be null. */
        default HostNames beginningAfter(InetAddress last) {
            return host -> {
                List<InetAddress> all = Arrays.asList(addressesOf(host).clone());
                Collections.rotate(all, -1 - all.indexOf(last));
                return all.toArray(new InetAddress[0]);
            };
        }
    }

    /**
     * @param tls the encryption, if any. The connection is reported after the handshake
     * @param login this node's login, if it needs one. The socket only prepares it, before it connects. The
     *     {@link PeerConnection} logs in
     */
    PeerSocket(SocketLoop loop, Events events, Optional<TlsEndpoint> tls, Optional<ClientLogin> login) {
        this.loop = loop;
        this.events = events;
        this.reads = new ReadsInPlace(events::awaitedBytes);
        this.tls = tls;
        this.login = login;
    }

    /** @param connectMs the time limit for all addresses together */
    void connect(PeerAddress node, HostNames names, int connectMs) {
        Thread.ofVirtual().name("ottla-host-lookup").start(() -> {
            try {
                InetAddress[] found = names.addressesOf(node.host());
                List<InetSocketAddress> addresses = List.of(found).stream()
                        .map(one -> new InetSocketAddress(one, node.port()))
                        .toList();
                if (login.isPresent()) {
                    login.get().prepare();
                }
                onLoop(() -> connect(addresses, connectMs / addresses.size(), handlers(node)));
            } catch (UnknownHostException e) {
                onLoop(() -> cannotConnect(Refusal.Cause.UNKNOWN_HOST, "no address is known for its name"));
            } catch (IllegalArgumentException e) {
                // The port comes from another node's message, and may be above 65535.
                onLoop(() -> cannotConnect(Refusal.Cause.UNREACHABLE, "there is no port " + node.port()));
            } catch (LoginException e) {
                onLoop(() -> cannotConnect(Refusal.Cause.NO_LOGIN, e.getMessage()));
            } catch (RuntimeException e) {
                onLoop(() -> cannotConnect(Refusal.Cause.UNREACHABLE, "this node cannot prepare a connection: " + e));
            }
        });
    }

    /** The address of the connection, or of the last attempt. Null before the first attempt. */
    InetAddress address() {
        return address;
    }

    /** Looks up the name again. Calls {@code moved} if this socket is connected to an address that the name has lost. */
    void ifMoved(PeerAddress node, HostNames names, Runnable moved) {
        Thread.ofVirtual().name("ottla-host-lookup").start(() -> {
            try {
                List<InetAddress> found = List.of(names.addressesOf(node.host()));
                onLoop(() -> {
                    if (!isClosed && channel != null && channel.isActive() && !found.contains(address)) {
                        moved.run();
                    }
                });
            } catch (UnknownHostException e) {
                // Without another address, the present one is still the best.
            }
        });
    }

    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ended) {
            // The look-up took so long that the event loop has ended. Its result is no longer needed.
        }
    }

    private ChannelHandler handlers(PeerAddress node) {
        return tls.isEmpty() ? this : new TlsInitializer(tls.get(), node, this);
    }

    private void connect(List<InetSocketAddress> addresses, int eachMs, ChannelHandler handlers) {
        if (isClosed) {
            return;
        }
        ChannelFuture attempt = new Bootstrap()
                .group(loop.loop())
                .option(ChannelOption.ALLOCATOR, loop.buffers())
                .channelFactory(loop.sockets())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, eachMs)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(handlers)
                .connect(addresses.get(0));
        address = addresses.get(0).getAddress();
        if (attempt.cause() != null) {
            // The channel may have no socket. It then cannot be closed, and calls its listeners on another thread.
            attemptFailed(attempt.cause(), addresses, eachMs, handlers);
            return;
        }
        channel = attempt.channel();
        attempt.addListener(done -> {
            if (!isClosed && !done.isSuccess()) {
                attemptFailed(done.cause(), addresses, eachMs, handlers);
            }
        });
    }

    /** Goes on with the addresses after the first one. */
    private void attemptFailed(
            Throwable cause, List<InetSocketAddress> addresses, int eachMs, ChannelHandler handlers) {
        isRefused &= cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
        if (addresses.size() > 1) {
            connect(addresses.subList(1, addresses.size()), eachMs, handlers);
        } else {
            connectFailed(Refusal.Cause.UNREACHABLE, describe(cause));
        }
    }

    /**
     * The reason for a failure, without the address that Netty adds. Callers log a reason again when its text changes.
     * With the address, the text would change whenever an attempt uses another address of the node.
     */
    private static String describe(Throwable failure) {
        if (failure instanceof ConnectTimeoutException) {
            return PeerConnection.NO_CONNECTION;
        }
        String reason = failure.getCause() == null
                ? failure.getMessage()
                : failure.getCause().getMessage();
        return failure instanceof ChannelException ? "this node cannot open a socket: " + reason : reason;
    }

    private void cannotConnect(Refusal.Cause cause, String detail) {
        isRefused = false;
        connectFailed(cause, detail);
    }

    private void connectFailed(Refusal.Cause cause, String detail) {
        if (!isClosed) {
            events.connectFailed(cause, detail);
        }
    }

    /** Tells after a failure if every address has refused the connection. Nothing listens at the port then. */
    boolean isRefused() {
        return isRefused;
    }

    void send(List<ByteBuffer> frames) {
        for (ByteBuffer frame : frames) {
            ByteBuf bytes = Unpooled.wrappedBuffer(frame);
            boolean noneIsAhead = lastWrite == null || lastWrite.isDone();
            if (shortcut != null && frames.size() == 1 && noneIsAhead && shortcut.send(bytes)) {
                bytes.release();
                return;
            }
            lastWrite = channel.write(bytes);
        }
        channel.flush();
    }

    /** Closes the connection, or gives up connecting. No event is reported afterwards. */
    void close() {
        isClosed = true;
        if (channel != null) {
            ChannelFuture unused = channel.close();
        }
    }

    @Override
    public boolean isSharable() {
        // One handler serves the attempts at all addresses, one after the other.
        return true;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.channel().config().setRecvByteBufAllocator(tls.isEmpty() ? reads : ENCRYPTED_READ_SIZES);
        if (tls.isEmpty()) {
            connected();
        }
    }

    /** Called when the handshake has succeeded. */
    void encrypted() {
        shortcut = new TlsShortcut(channel.pipeline());
        connected();
    }

    private void connected() {
        if (!isClosed) {
            events.connected();
        }
    }

    void keyWorn() {
        if (!isClosed) {
            events.keyWorn();
        }
    }

    /** Called when the node accepted the connection, but the TLS handshake failed. */
    void handshakeFailed(String why) {
        connectFailed(Refusal.Cause.NO_GREETING, why);
        close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (!isClosed) {
                events.received(reads.contentOf(bytes));
            }
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (!isClosed) {
            events.lost(whyLost);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        whyLost = "the connection broke: " + cause.getMessage();
        ChannelFuture unused = context.close();
    }
}
