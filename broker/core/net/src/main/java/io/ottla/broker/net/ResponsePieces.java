package io.ottla.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.io.EncodedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Copies a response with much record data into pieces. A piece spans as many partitions as it can hold, since each piece
 * takes a system call. Netty asks for the next piece only when the socket has taken earlier ones, so a slow client costs
 * little memory. Used by the connection's I/O loop.
 */
final class ResponsePieces implements ChunkedInput<ByteBuf>, AutoCloseable {
    /** A piece fills whole records of TLS. */
    static final int PIECE_BYTES = 16 * TlsEndpoint.RECORD_BYTES;

    private final EncodedMessage message;
    private final Queue<EncodedMessage.Part> parts;
    private final Runnable freeMemory;
    private int copiedOfPart;
    private int copied;
    private boolean isClosed;

    /** Null unless the pieces take turns with other connections. */
    private Channel channel;

    private boolean awaitsTurn;

    /** @param freeMemory frees the message's bytes. The pieces release its files themselves */
    ResponsePieces(EncodedMessage message, Runnable freeMemory) {
        this.message = message;
        this.parts = new ArrayDeque<>(message.parts());
        this.freeMemory = freeMemory;
    }

    /** Lets the loop look at its other sockets after each piece. A fast client would keep it for the whole response. */
    ResponsePieces takingTurnsOn(Channel own) {
        channel = own;
        return this;
    }

    /** The memory that the response holds while a client does not read: the message's bytes, and one piece. */
    int memoryBytes() {
        return message.bytes().remaining() + Math.min(PIECE_BYTES, message.totalSize());
    }

    @Override
    public ByteBuf readChunk(ByteBufAllocator allocator) throws IOException {
        if (awaitsTurn) {
            return null;
        }
        int count = Math.min(PIECE_BYTES, message.totalSize() - copied);
        ByteBuf piece = allocator.directBuffer(count, count);
        try {
            ByteBuffer room = piece.nioBuffer(0, count);
            while (room.hasRemaining()) {
                copyFromNextPart(room);
            }
        } catch (IOException | RuntimeException e) {
            piece.release();
            throw e;
        }
        copied += count;
        if (channel != null && !isEndOfInput()) {
            awaitsTurn = true;
            LoopTimers.after(channel.eventLoop(), 0, TimeUnit.NANOSECONDS, this::takeTurn);
        }
        return piece.writerIndex(count);
    }

    private void takeTurn() {
        awaitsTurn = false;
        if (!isClosed) {
            channel.flush();
        }
    }

    private void copyFromNextPart(ByteBuffer room) throws IOException {
        EncodedMessage.Part part = parts.element();
        int count = Math.min(room.remaining(), part.size() - copiedOfPart);
        switch (part) {
            case EncodedMessage.BytesPart memory ->
                room.put(memory.bytes().slice(memory.bytes().position() + copiedOfPart, count));
            case EncodedMessage.ExternalPart file -> ((LogSlice) file.records()).copyTo(room, copiedOfPart, count);
        }
        copiedOfPart += count;
        if (copiedOfPart == part.size()) {
            parts.remove();
            copiedOfPart = 0;
        }
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's interface still requires this method
    public ByteBuf readChunk(ChannelHandlerContext context) throws IOException {
        ByteBufAllocator allocator = context.alloc();
        return readChunk(allocator);
    }

    @Override
    public boolean isEndOfInput() {
        return copied == message.totalSize();
    }

    @Override
    public long length() {
        return message.totalSize();
    }

    @Override
    public long progress() {
        return copied;
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            FileData.release(message.externals());
            freeMemory.run();
        }
    }
}
