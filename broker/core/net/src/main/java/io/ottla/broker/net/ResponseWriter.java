package io.ottla.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelProgressiveFuture;
import io.netty.channel.ChannelProgressiveFutureListener;
import io.netty.channel.ChannelProgressivePromise;
import io.netty.channel.ChannelPromise;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.net.frame.FrameAssembler;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.segment.FileBudget;
import io.ottla.wire.io.EncodedMessage;
import io.ottla.wire.io.WireWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Encodes and sends the responses of one connection, in the given order, with as few buffers and system calls as
 * possible. Small responses share buffers until {@link #flush}. Slices of more than {@link #COPIED_BYTES_MAX} go
 * from the page cache to the socket, unless the connection is encrypted. Owned by the connection's I/O loop.
 *
 * <p>Most small responses find the socket ready, and no earlier response waiting. They go straight from the loop's own
 * buffer to the socket, which costs less than the way through Netty's pool and queue.
 */
final class ResponseWriter {
    /**
     * Record data of up to this size is copied. Sent from the file, it would split the response into three packets, and
     * each of them would wake the reader.
     */
    static final int COPIED_BYTES_MAX = 64 * 1024;

    /** The time that a client has to read the last responses before the connection is closed. */
    private static final long LINGER_MS = 10_000;

    private final Channel channel;
    private final Counter bytesOut;
    private final Backpressure backpressure;
    private final IntFunction<ByteBuf> buffers;
    private final Runnable responsesSent;
    private Shortcut shortcut = responses -> false;
    /** False if record data must pass the channel's handlers, as with TLS. */
    private boolean sendsFiles;

    private ByteBuf gathered;
    private int gatheredResponses;
    private int queuedResponses;
    /** The records of each large response that is queued, the oldest first. */
    private final Queue<List<WireWriter.External>> unsentFiles = new ArrayDeque<>(0);

    private final Queue<EncodedResponse> unsentEncoded = new ArrayDeque<>(0);

    private long unsentBytes;
    private boolean flushNeeded;
    private long partsSent;
    private long progressAtLastCheck;
    private int checksWithoutProgress;

    /** The way of small responses past Netty's queue. */
    @FunctionalInterface
    interface Shortcut {
        /** Returns true if the socket has taken all bytes. Otherwise the channel must send the unread ones. */
        boolean send(ByteBuf responses) throws IOException;
    }

    /**
     * Creates the writer of one connection.
     *
     * @param buffers returns an empty buffer for small responses, with room for the given number of bytes at least
     * @param responsesSent is called when the socket has taken one or more responses
     */
    ResponseWriter(Channel channel, NetworkContext network, IntFunction<ByteBuf> buffers, Runnable responsesSent) {
        this.channel = channel;
        this.bytesOut = network.metrics().bytesOut();
        this.backpressure = network.backpressure();
        this.buffers = buffers;
        this.responsesSent = responsesSent;
    }

    /** Lets small responses and files bypass the channel's handlers. Only without encryption. */
    void bypassHandlers(GatheringByteChannel socket) {
        sendsFiles = true;
        shortcut = responses -> {
            responses.readBytes(socket, responses.readableBytes());
            return !responses.isReadable();
        };
    }

    /** Sets the way of small responses on a connection with encryption. */
    void sendSmallBy(Shortcut encrypting) {
        shortcut = encrypting;
    }

    /** The number of responses that were written here but not yet taken by the socket. */
    int unsentResponses() {
        return gatheredResponses + queuedResponses;
    }

    /**
     * The memory of the responses that wait for the socket, in bytes. Small responses that are still being gathered in
     * a shared buffer do not count.
     */
    long unsentBytes() {
        return unsentBytes;
    }

    /**
     * Returns true if responses are waiting and the client has read nothing over several checks in a row. Called at
     * regular intervals.
     */
    boolean checkForStall() {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        long progress = partsSent + (unsent == null ? 0 : unsent.currentProgress());
        checksWithoutProgress = queuedResponses > 0 && progress == progressAtLastCheck ? checksWithoutProgress + 1 : 0;
        progressAtLastCheck = progress;
        return checksWithoutProgress > FrameAssembler.STALLED_CHECKS;
    }

    /** True if an unsent response has a file that counts in such a budget. */
    boolean hasFileIn(Predicate<FileBudget> budget) {
        return unsentFiles.stream()
                .flatMap(List::stream)
                .anyMatch(external -> ((LogSlice) external.records()).countsIn(budget));
    }

    /**
     * Encodes a response and queues it for sending.
     *
     * @throws IOException when record data could not be read; the connection must then be closed
     */
    void write(ResponseBody body) throws IOException {
        int externalSize = body.externalSize();
        if (externalSize <= COPIED_BYTES_MAX) {
            gather(body, externalSize);
        } else {
            writeGathered();
            writeLarge(body, externalSize);
        }
        flushNeeded = true;
    }

    /** Queues a response that is encoded already, and releases it when it is sent or lost. */
    void write(EncodedResponse response) {
        writeGathered();
        EncodedMessage message = response.message();
        ChannelFuture sent;
        if (sendsFiles) {
            ChannelPromise whole = channel.newPromise();
            writePart(response.retainedBytes(), message.totalSize(), 1, whole);
            sent = whole;
        } else {
            sent = writePieces(new ResponsePieces(message, () -> {}).takingTurnsOn(channel));
        }
        unsentEncoded.add(response);
        sent.addListener(done -> {
            unsentEncoded.remove(response);
            response.release();
        });
        bytesOut.add(message.totalSize());
        flushNeeded = true;
    }

    /** True if other responses wait for the memory of one that this client has not read. */
    boolean keepsOthersWaiting() {
        return !unsentEncoded.isEmpty() && unsentEncoded.element().keepsOthersWaiting();
    }

    /** Passes the queued responses to the socket. */
    void flush() {
        if (!flushNeeded) {
            return;
        }
        flushNeeded = false;
        boolean noneIsAhead = gathered != null && queuedResponses == 0;
        if (noneIsAhead && writeToSocket()) {
            releaseGathered();
            responsesSent.run();
        } else {
            writeGathered();
            channel.flush();
        }
    }

    /** Writes as much of the gathered responses as the socket takes at once. Returns true if that was all. */
    private boolean writeToSocket() {
        int bytes = gathered.readableBytes();
        try {
            boolean isSent = shortcut.send(gathered);
            bytesOut.add(bytes - gathered.readableBytes());
            return isSent;
        } catch (IOException e) {
            // The channel meets the same failure, and closes the connection.
            return false;
        }
    }

    /** Closes the connection when the socket has taken all responses, or after a time limit. */
    void flushAndClose() {
        writeGathered();
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        LoopTimers.after(channel.eventLoop(), LINGER_MS, TimeUnit.MILLISECONDS, this::closeNow);
    }

    /** Frees the memory of the responses that were not flushed before the connection was closed. */
    void discard() {
        if (gathered != null) {
            releaseGathered();
        }
    }

    private void releaseGathered() {
        gathered.release();
        gathered = null;
        gatheredResponses = 0;
    }

    private void closeNow() {
        ChannelFuture unused = channel.close();
    }

    private void gather(ResponseBody body, int externalSize) throws IOException {
        EncodedMessage message = encode(body, size -> roomFor(size + externalSize));
        FileData.readInto(message);
        gathered.writerIndex(gathered.writerIndex() + message.totalSize());
        gatheredResponses++;
    }

    /** Encodes the response. If memory runs out, the response's files are released. */
    private static EncodedMessage encode(ResponseBody body, IntFunction<ByteBuffer> allocator) {
        try {
            return body.encode(allocator);
        } catch (OutOfMemoryError e) {
            FileData.discard(body);
            throw e;
        }
    }

    private ByteBuffer roomFor(int bytes) {
        if (gathered != null && gathered.writableBytes() < bytes) {
            writeGathered();
        }
        if (gathered == null) {
            gathered = buffers.apply(bytes);
        }
        return gathered.nioBuffer(gathered.writerIndex(), bytes);
    }

    private void writeGathered() {
        if (gathered != null) {
            ByteBuf bytes = gathered;
            int responses = gatheredResponses;
            gathered = null;
            gatheredResponses = 0;
            bytesOut.add(bytes.readableBytes());
            // Even a tiny response holds its whole buffer while it waits.
            writePart(bytes, bytes.capacity(), responses);
        }
    }

    private void writeLarge(ResponseBody body, int externalSize) throws IOException {
        MemoryPart memory = new MemoryPart(channel.alloc());
        EncodedMessage message = encode(body, memory);
        boolean hasSmallSlices = externalSize / message.externals().size() <= COPIED_BYTES_MAX;
        if (!sendsFiles) {
            noteFilesUntil(writePieces(new ResponsePieces(message, memory::release).takingTurnsOn(channel)), message);
        } else if (hasSmallSlices && message.totalSize() <= ResponsePieces.PIECE_BYTES) {
            try (ResponsePieces whole = new ResponsePieces(message, memory::release)) {
                writePart(whole.readChunk(channel.alloc()), message.totalSize(), 1);
            }
        } else {
            noteFilesUntil(writeParts(message.parts(), memory), message);
        }
        bytesOut.add(message.totalSize());
    }

    private void noteFilesUntil(ChannelFuture sent, EncodedMessage message) {
        unsentFiles.add(message.externals());
        sent.addListener(done -> unsentFiles.remove());
    }

    private ChannelFuture writePieces(ResponsePieces pieces) {
        ChannelProgressivePromise sent = channel.newProgressivePromise();
        sent.addListener(new ChannelProgressiveFutureListener() {
            @Override
            public void operationProgressed(ChannelProgressiveFuture future, long progress, long total) {
                partsSent++;
            }

            @Override
            public void operationComplete(ChannelProgressiveFuture future) {
                // A closed channel has no handlers left that would close the pieces.
                pieces.close();
            }
        });
        writePart(pieces, pieces.memoryBytes(), 1, sent);
        return sent;
    }

    /** Returns the write of the last part. */
    private ChannelFuture writeParts(List<EncodedMessage.Part> parts, MemoryPart memory) {
        ChannelPromise sent = null;
        for (int index = 0; index < parts.size(); index++) {
            int responses = index == parts.size() - 1 ? 1 : 0;
            sent = channel.newPromise();
            switch (parts.get(index)) {
                case EncodedMessage.BytesPart part -> writePart(memory.next(part.size()), part.size(), responses, sent);
                case EncodedMessage.ExternalPart part ->
                    writePart(new SliceRegion((LogSlice) part.records()), 0, responses, sent);
            }
        }
        memory.release();
        return sent;
    }

    /**
     * Queues a part of a response, or several small responses.
     *
     * @param memoryBytes the memory that the part holds until it is sent
     * @param responses the number of responses that end with this part
     */
    private void writePart(Object part, int memoryBytes, int responses) {
        writePart(part, memoryBytes, responses, channel.newPromise());
    }

    private void writePart(Object part, int memoryBytes, int responses, ChannelPromise sent) {
        queuedResponses += responses;
        unsentBytes += memoryBytes;
        backpressure.addUnread(memoryBytes);
        channel.write(part, sent).addListener(done -> {
            if (!done.isSuccess()) {
                // The response may be incomplete. The client could not tell where the next response begins.
                closeNow();
            }
            partsSent++;
            unsentBytes -= memoryBytes;
            backpressure.addUnread(-memoryBytes);
            queuedResponses -= responses;
            if (responses > 0) {
                responsesSent.run();
            }
        });
    }

    /** The part of a response that is in memory. It is encoded in one buffer and sent in pieces. */
    private static final class MemoryPart implements IntFunction<ByteBuffer> {
        private final ByteBufAllocator allocator;
        private ByteBuf bytes;

        private MemoryPart(ByteBufAllocator allocator) {
            this.allocator = allocator;
        }

        @Override
        public ByteBuffer apply(int size) {
            bytes = allocator.directBuffer(size, size).writerIndex(size);
            return bytes.nioBuffer(0, size);
        }

        private ByteBuf next(int count) {
            return bytes.readRetainedSlice(count);
        }

        private void release() {
            bytes.release();
        }
    }
}
