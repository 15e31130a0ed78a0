package io.ottla.broker.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Encrypts a small message and writes it straight to the socket. Netty's way, with its queues, promises and pooled
 * buffers, costs about as much as the system call. It remains for messages that are large or have to wait, and for all
 * that TLS itself has to say. Used by the connection's I/O loop.
 */
public final class TlsShortcut {
    /** Room for one record of TLS, and for a session ticket or a change of keys before it. */
    private static final ThreadLocal<ByteBuffer> BUFFER_OF_LOOP =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(24 * 1024));

    /** The place of the {@link SslHandler}. Bytes that are written here are encrypted already. */
    private final ChannelHandlerContext encryption;

    private final SSLEngine engine;
    private final SocketChannel socket;

    /** Null if the engine changes its keys by itself. */
    private final KeyWear wear;

    /** @param pipeline that of a connection whose handshake is over */
    public TlsShortcut(ChannelPipeline pipeline) {
        this.encryption = pipeline.context(SslHandler.class);
        this.engine = ((SslHandler) encryption.handler()).engine();
        this.socket = (SocketChannel)
                ((AbstractNioChannel.NioUnsafe) pipeline.channel().unsafe()).ch();
        this.wear = pipeline.get(KeyWear.class);
    }

    /**
     * Tries to send a message. All earlier writes of the caller must be complete.
     *
     * @return true if the socket has taken the whole message. Otherwise the caller writes the unread rest of {@code
     *     message} to the channel, even if it is empty. The message is sent when that write is complete
     */
    public boolean send(ByteBuf message) {
        if (message.readableBytes() > TlsEndpoint.RECORD_BYTES || !isFree()) {
            return false;
        }
        ByteBuffer encrypted = BUFFER_OF_LOOP.get();
        SSLEngineResult result;
        try {
            result = engine.wrap(message.nioBuffer(), encrypted.clear());
        } catch (SSLException | OutOfMemoryError e) {
            encryption.fireExceptionCaught(e);
            return false;
        }
        message.skipBytes(result.bytesConsumed());
        return write(encrypted.flip())
                && !message.isReadable()
                && result.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    /** True if the channel is open, and neither its queue nor the engine has bytes that must leave first. */
    private boolean isFree() {
        ChannelOutboundBuffer queue = encryption.channel().unsafe().outboundBuffer();
        return queue != null
                && queue.totalPendingWriteBytes() == 0
                && engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    /** Returns false if the socket has left some bytes to the channel's queue. */
    private boolean write(ByteBuffer bytes) {
        try {
            int written = socket.write(bytes);
            if (wear != null) {
                wear.count(encryption, written);
            }
        } catch (IOException e) {
            // The channel meets the same failure, and closes the connection.
        }
        if (!bytes.hasRemaining()) {
            return true;
        }
        var unused = encryption
                .writeAndFlush(Unpooled.copiedBuffer(bytes))
                .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        return false;
    }
}
