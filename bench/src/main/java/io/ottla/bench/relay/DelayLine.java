package io.ottla.bench.relay;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * One direction of a connection. One thread fills it, and another drains it. So many pieces are on their way at once,
 * and their delays do not add up.
 */
final class DelayLine {
    private static final int PIECES_MAX = 64;

    private static final int PIECE_BYTES = 128 * 1024;

    /** @param bytes empty at the end of the stream */
    private record Piece(ByteBuffer bytes, long dueNanos) {}

    private final Duration delay;
    private final BlockingQueue<Piece> underWay = new LinkedBlockingQueue<>();

    /** A stack, since the latest buffer is still in the processor's cache. */
    private final BlockingDeque<ByteBuffer> free = new LinkedBlockingDeque<>();

    private int buffers;

    DelayLine(Duration delay) {
        this.delay = delay;
    }

    /** Reads to the end of the stream. Waits while the line is full. */
    void fillFrom(ReadableByteChannel source) {
        try {
            for (ByteBuffer bytes = buffer(); source.read(bytes) > 0; bytes = buffer()) {
                add(bytes.flip());
            }
        } catch (IOException reset) {
            // The receiver sees the end of the stream.
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } finally {
            add(ByteBuffer.allocate(0));
        }
    }

    private void add(ByteBuffer bytes) {
        underWay.add(new Piece(bytes, System.nanoTime() + delay.toNanos()));
    }

    private ByteBuffer buffer() throws InterruptedException {
        if (free.isEmpty() && buffers < PIECES_MAX) {
            buffers++;
            return ByteBuffer.allocateDirect(PIECE_BYTES);
        }
        return free.takeFirst();
    }

    /** Writes each piece when it is due, up to the end of the stream. */
    void drainTo(WritableByteChannel sink) throws IOException, InterruptedException {
        for (ByteBuffer bytes = awaitDue(); bytes.hasRemaining(); bytes = awaitDue()) {
            while (bytes.hasRemaining()) {
                sink.write(bytes);
            }
            free.addFirst(bytes.clear());
        }
    }

    private ByteBuffer awaitDue() throws InterruptedException {
        Piece piece = underWay.take();
        Thread.sleep(Duration.ofNanos(piece.dueNanos() - System.nanoTime()));
        return piece.bytes();
    }
}
