package io.ottla.broker.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.ottla.broker.net.tls.HandshakeFailure;
import io.ottla.broker.net.tls.KeyWear;
import io.ottla.broker.net.tls.TlsEndpoint;

/**
 * Sets up encryption for a connection to another node, and reports the end of the handshake to the socket. Used on the
 * event loop only.
 */
final class TlsInitializer extends ChannelInitializer<Channel> {
    private final TlsEndpoint tls;
    private final PeerAddress node;
    private final PeerSocket socket;

    TlsInitializer(TlsEndpoint tls, PeerAddress node, PeerSocket socket) {
        this.tls = tls;
        this.node = node;
        this.socket = socket;
    }

    @Override
    protected void initChannel(Channel channel) {
        // Also with Java's TLS, since the other node may use BoringSSL.
        channel.pipeline().addLast(KeyWear.toNode(socket::keyWorn));
        // The host name is for the check of the node's certificate.
        channel.pipeline().addLast(tls.toNode(channel.alloc(), node.host(), node.port()), new Handshake(), socket);
    }

    private final class Handshake extends ChannelInboundHandlerAdapter {
        private boolean hasFailed;

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake) {
                if (handshake.isSuccess()) {
                    socket.encrypted();
                } else {
                    hasFailed = true;
                    socket.handshakeFailed(HandshakeFailure.describe(handshake.cause()));
                }
            }
            context.fireUserEventTriggered(event);
        }

        /**
         * Tells the socket why the connection fails. The socket already knows the reason if the handshake has failed.
         * With TLS 1.3, the other side may refuse this node's certificate after a successful handshake.
         */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (!hasFailed && cause instanceof DecoderException) {
                context.fireExceptionCaught(new java.io.IOException(HandshakeFailure.describe(cause)));
            } else if (!hasFailed) {
                context.fireExceptionCaught(cause);
            }
            ChannelFuture unused = context.close();
        }
    }
}
