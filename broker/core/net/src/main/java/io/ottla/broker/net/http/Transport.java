package io.ottla.broker.net.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/** The socket of a connection, and its TLS if it has any. Used by the port's loop. */
final class Transport {
    private final SocketChannel channel;
    private final boolean hasTls;
    private final InetSocketAddress local;
    private final InetSocketAddress remote;

    /** The two ends of a connection, as a handler may know them. */
    record Ends(InetSocketAddress local, InetSocketAddress remote, Optional<SSLSession> tls) {}

    Transport(SocketChannel channel, boolean hasTls) {
        this.channel = channel;
        this.hasTls = hasTls;
        this.local = channel.localAddress();
        this.remote = channel.remoteAddress();
    }

    Ends ends() {
        return new Ends(local, remote, hasTls ? Optional.of(tls().engine().getSession()) : Optional.empty());
    }

    InetSocketAddress remote() {
        return remote;
    }

    /** Returns the reason if the event says that the handshake has failed. A client that only leaves has not failed. */
    Optional<String> failureOfHandshake(Object event) {
        return hasTls && event instanceof SslHandshakeCompletionEvent end && end.cause() instanceof SSLException failure
                ? Optional.of(
                        failure instanceof NotSslRecordException
                                ? "the client does not use TLS"
                                : "" + failure.getMessage())
                : Optional.empty();
    }

    InetAddress client() {
        return remote.getAddress();
    }

    /** Called only after the handshake. */
    private SslHandler tls() {
        return channel.pipeline().get(SslHandler.class);
    }

    /** True if the event says that the client has closed its half of the socket, or has sent TLS's {@code close_notify}. */
    boolean endsInput(Object event) {
        return event instanceof ChannelInputShutdownEvent
                || (hasTls && event instanceof SslCloseCompletionEvent closeNotify && closeNotify.isSuccess());
    }

    /** Closes this half of the connection, after all that was written. */
    void endOutput() {
        var written = hasTls
                ? tls().closeOutbound()
                : channel.pipeline().firstContext().writeAndFlush(Unpooled.EMPTY_BUFFER);
        var unused = written.addListener(done -> {
            var unusedEnd = channel.shutdownOutput();
        });
    }

    /** Closes the socket past TLS, which would first wait for the client to read. */
    void closeNow() {
        channel.unsafe().close(channel.voidPromise());
    }

    @Override
    public String toString() {
        return "the HTTP connection from " + remote + " to " + local;
    }
}
