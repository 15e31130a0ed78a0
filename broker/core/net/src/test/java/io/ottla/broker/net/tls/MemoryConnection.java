package io.ottla.broker.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;

/** For tests: a connection to a listener, without sockets. Bytes arrive one by one. */
final class MemoryConnection implements AutoCloseable {
    /** The failures of both sides, in the words of the log. */
    final List<String> failures = new ArrayList<>();

    private final EmbeddedChannel client;
    private final EmbeddedChannel server;

    /** Connects, and runs the handshake. */
    MemoryConnection(SslHandler from, TlsEndpoint to) {
        client = new EmbeddedChannel(from, new Failures());
        server = new EmbeddedChannel(new AcceptedTls(to, () -> {}), new Failures());
        exchange();
    }

    static TlsLibrary libraryOf(SSLEngine engine) {
        return engine instanceof OpenSslEngine ? TlsLibrary.BORING_SSL : TlsLibrary.JAVA;
    }

    SSLEngine serverEngine() {
        return server.pipeline().get(SslHandler.class).engine();
    }

    boolean carriesBytes() {
        return carries(client, server) && carries(server, client);
    }

    private boolean carries(EmbeddedChannel from, EmbeddedChannel to) {
        var unused = from.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {7}));
        exchange();
        ByteBuf received = to.readInbound();
        return received != null && received.readByte() == 7 && received.release();
    }

    private void exchange() {
        int moved;
        do {
            moved = move(client, server) + move(server, client);
        } while (moved > 0);
    }

    private static int move(EmbeddedChannel from, EmbeddedChannel to) {
        from.runPendingTasks();
        int moved = 0;
        for (ByteBuf sent = from.readOutbound(); sent != null; sent = from.readOutbound()) {
            while (sent.isReadable() && to.isOpen()) {
                to.writeInbound(sent.readBytes(1));
                moved++;
            }
            sent.release();
        }
        return moved;
    }

    @Override
    public void close() {
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
    }

    private final class Failures extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            failures.add(HandshakeFailure.describe(cause));
        }
    }
}
