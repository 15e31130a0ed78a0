package io.ottla.broker.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * The first handler of a connection to an HTTPS port. It keeps only the client's bytes until the hello is complete and
 * has its {@linkplain HandshakeTurns turn}. Then it gives its place to TLS. Used by the port's loop.
 */
final class WaitingHello extends ChannelInboundHandlerAdapter {
    /** Behind a complete hello, further bytes stay in the socket from this size on. */
    private static final int KEPT_BYTES = 4 << 10;

    private final Supplier<SSLEngine> engines;
    private final HandshakeTurns turns;
    private final Runnable handshake = this::begin;

    private ByteBuf received;
    private ChannelHandlerContext context;
    private InetAddress client;
    private ScheduledFuture<?> deadline;

    WaitingHello(Supplier<SSLEngine> engines, HandshakeTurns turns) {
        this.engines = engines;
        this.turns = turns;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        received = added.alloc().directBuffer(0);
        client = ((InetSocketAddress) added.channel().remoteAddress()).getAddress();
        Runnable giveUp = () -> {
            var unused = added.close();
        };
        deadline = added.executor().schedule(giveUp, TlsEndpoint.HANDSHAKE_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext unused, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        received.writeBytes(bytes);
        bytes.release();
        if (!ClientHello.isIncomplete(received)) {
            context.channel().config().setAutoRead(received.readableBytes() < KEPT_BYTES);
            turns.add(client, handshake);
        }
    }

    private void begin() {
        if (!context.channel().isActive()) {
            return;
        }
        SslHandler encryption = new SslHandler(engines.get());
        // Zero would turn the limit off.
        encryption.setHandshakeTimeoutMillis(Math.max(1, deadline.getDelay(TimeUnit.MILLISECONDS)));
        context.channel().config().setAutoRead(true);
        ByteBuf hello = received.retain();
        context.pipeline().replace(this, null, encryption);
        context.pipeline().fireChannelRead(hello).fireChannelReadComplete();
    }

    /** Called also when the connection has closed. */
    @Override
    public void handlerRemoved(ChannelHandlerContext unused) {
        received.release();
        deadline.cancel(false);
        turns.remove(client, handshake);
    }
}
