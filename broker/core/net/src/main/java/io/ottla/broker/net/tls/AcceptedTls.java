package io.ottla.broker.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

/**
 * The first handler of a connection that this node has accepted. It waits for the client's hello, and then gives its
 * place and the received bytes to a handler that can serve this client. Used by the connection's I/O loop.
 */
public final class AcceptedTls extends ByteToMessageDecoder {
    private final TlsEndpoint tls;
    private final Runnable keyWorn;
    private ScheduledFuture<?> deadline;
    private SslHandler encryption;

    /** @param keyWorn ends the connection, when its key has encrypted too much and cannot be changed */
    public AcceptedTls(TlsEndpoint tls, Runnable keyWorn) {
        this.tls = tls;
        this.keyWorn = keyWorn;
    }

    /** Called only after the handshake. */
    public SSLSession session() {
        return encryption.engine().getSession();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        Runnable giveUp = () -> {
            var unused = context.close();
        };
        deadline = context.executor().schedule(giveUp, TlsEndpoint.CLIENT_HANDSHAKE_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf received, List<Object> unused) {
        if (ClientHello.isIncomplete(received)) {
            return;
        }
        encryption = tls.forClient(context.alloc(), received);
        // Zero would turn the limit off.
        encryption.setHandshakeTimeoutMillis(Math.max(1, deadline.getDelay(TimeUnit.MILLISECONDS)));
        if (BoringSsl.serves(encryption)) {
            context.pipeline().addBefore(context.name(), null, KeyWear.ofAccepted(keyWorn));
        }
        context.pipeline().replace(this, null, encryption);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        deadline.cancel(false);
    }
}
