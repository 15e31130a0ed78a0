package io.ottla.bench.crowd;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.ottla.bench.load.Frames;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.ApiVersionsRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Opens connections with the timeouts of a {@link Line}, each by a full TLS handshake. It uses BoringSSL, and checks no chain: Java's client
 * needs more CPU time than the nodes, and would arrive too slowly to crowd them. Any thread may call this class.
 */
final class TlsClients implements AutoCloseable {
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
    private final SslContext tls;

    TlsClients() throws IOException {
        tls = SslContextBuilder.forClient()
                .sslProvider(SslProvider.OPENSSL)
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build();
    }

    /** Returns when the node has answered a first request; empty if the attempt has failed. */
    Optional<Channel> open(InetSocketAddress node) {
        CompletableFuture<Boolean> isAnswered = new CompletableFuture<>();
        ChannelFuture connected = new Bootstrap()
                .group(loops)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Line.CONNECT_MS)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        SslHandler encryption = tls.newHandler(channel.alloc());
                        encryption.setHandshakeTimeoutMillis(Line.RESPONSE_MS);
                        channel.pipeline().addLast(encryption, new FirstRequest(isAnswered));
                    }
                })
                .connect(node);
        connected.addListener(attempt -> {
            if (!attempt.isSuccess()) {
                isAnswered.complete(false);
            }
        });
        Channel channel = connected.channel();
        channel.closeFuture().addListener(closed -> isAnswered.complete(false));
        if (isAnswered
                .completeOnTimeout(false, Line.CONNECT_MS + Line.RESPONSE_MS, TimeUnit.MILLISECONDS)
                .join()) {
            return Optional.of(channel);
        }
        if (channel.isRegistered()) {
            channel.close().awaitUninterruptibly();
        }
        return Optional.empty();
    }

    private static final class FirstRequest extends SimpleChannelInboundHandler<Object> {
        private final CompletableFuture<Boolean> isAnswered;

        FirstRequest(CompletableFuture<Boolean> isAnswered) {
            this.isAnswered = isAnswered;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            var unused = context.writeAndFlush(
                    Unpooled.wrappedBuffer(Frames.request(ApiKey.API_VERSIONS, 0, new ApiVersionsRequest())));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object response) {
            isAnswered.complete(true);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            var unused = context.close();
        }
    }

    /** Closes all connections. */
    @Override
    public void close() {
        loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
