package io.ottla.broker.net;

import io.ottla.broker.metrics.Counter;
import io.ottla.wire.io.EncodedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a small response to a connection's socket, on the thread that has the response. Waking the connection's I/O
 * loop would take longer than the write. A replicated record would pay for that twice: on its way to a follower, and
 * for its acknowledgement.
 *
 * <p>The loop writes nothing until the oldest request is answered. So the thread with this answer has the socket to
 * itself, once the earlier responses are sent. {@link Exchange#lendSocket} tells it so.
 */
final class DirectSender {
    /** A larger response would keep the answering thread from its own work for too long. */
    static final int BYTES_MAX = 16 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(DirectSender.class);

    private final ConnectionInfo info;
    private final SocketChannel socket;
    private final IoLoop loop;
    private final Counter bytesOut;
    private final Runnable sent;

    /**
     * @param socket the socket of a connection without encryption
     * @param sent is called on the loop after each response, when the loop wakes up for another reason
     */
    DirectSender(ConnectionInfo info, SocketChannel socket, IoLoop loop, Counter bytesOut, Runnable sent) {
        this.info = info;
        this.socket = socket;
        this.loop = loop;
        this.bytesOut = bytesOut;
        this.sent = sent;
    }

    DirectSender on(IoLoop next) {
        return new DirectSender(info, socket, next, bytesOut, sent);
    }

    /**
     * True if the calling thread may {@link #send} the response. It must then call {@link #end}. Only the loop can
     * throttle a client.
     *
     * @param size the size of the response; negative if it is unknown
     */
    boolean begin(Answer.Send answer, int size) {
        return !loop.eventLoop().inEventLoop()
                && answer.throttleTimeMs() == 0
                && size >= 0
                && size <= BYTES_MAX
                && loop.beginDirect();
    }

    void end() {
        loop.endDirect(sent);
    }

    /** Writes as much of the response as the socket takes at once. Returns what remains for the loop, if anything. */
    Optional<Answer> send(ResponseBody body) {
        ByteBuffer bytes;
        try {
            int externalSize = body.externalSize();
            EncodedMessage message = body.encode(size -> ByteBuffer.allocate(size + externalSize));
            FileData.readInto(message);
            bytes = message.bytes();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            return Optional.of(Answer.Close.ofUnwritten(e));
        }
        try {
            bytesOut.add(socket.write(bytes));
        } catch (IOException | OutOfMemoryError e) {
            LOG.debug("The I/O loop has to send the response to {}", info, e);
        }
        return bytes.hasRemaining() ? Optional.of(new Answer.Send(new Rest(bytes), 0)) : Optional.empty();
    }

    /** The end of an encoded response. */
    private record Rest(ByteBuffer bytes) implements ResponseBody {
        @Override
        public int size() {
            return bytes.remaining();
        }

        @Override
        public int externalSize() {
            return 0;
        }

        @Override
        public EncodedMessage encode(IntFunction<ByteBuffer> allocator) {
            ByteBuffer copy = allocator.apply(size());
            copy.limit(copy.position() + size()).put(copy.position(), bytes, bytes.position(), size());
            return new EncodedMessage(copy, List.of(), size());
        }
    }
}
