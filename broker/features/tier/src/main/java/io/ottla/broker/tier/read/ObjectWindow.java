package io.ottla.broker.tier.read;

import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.wire.io.DirectMemory;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;

/** A buffer that moves forward through a segment's object. Its methods block. For use by one thread. */
final class ObjectWindow implements AutoCloseable {
    /** Small enough that the bytes are still in the processor's cache when they are checked. */
    private static final int READ_BYTES = 256 * 1024;

    private final Downloader downloader;
    private final RemoteSegment segment;
    private final int startPosition;
    private final int plannedEnd;
    private final Optional<DiskFile> copy;
    private ByteBuffer bytes;
    private ReadableByteChannel range;
    private int rangeEnd;
    private int readPosition;

    /**
     * @param plannedEnd the first request reaches this far. Each further one doubles the bytes
     * @param copy gets all bytes that are read
     */
    ObjectWindow(
            Downloader downloader, RemoteSegment segment, int startPosition, int plannedEnd, Optional<DiskFile> copy) {
        this.downloader = downloader;
        this.segment = segment;
        this.startPosition = startPosition;
        this.plannedEnd = plannedEnd;
        this.copy = copy;
        bytes = downloader.borrowBuffer().limit(0);
        rangeEnd = startPosition;
        readPosition = startPosition;
    }

    RemoteSegment segment() {
        return segment;
    }

    String key() {
        return downloader.bucket().keys().log(segment);
    }

    /** The most that a caller may peek at: half of the heap, which by default is also the limit of direct memory. */
    long bytesMax() {
        return 2 * downloader.bucket().room().limitBytes();
    }

    /** Returns a buffer with at least the next {@code count} bytes, which the segment must have. */
    ByteBuffer peek(int count) throws IOException {
        if (bytes.remaining() < count) {
            int wanted = Math.max(count, Math.min(READ_BYTES, plannedEnd - startPosition));
            bytes = wanted <= bytes.capacity()
                    ? bytes.compact()
                    : DirectMemory.allocate(Math.max(wanted, 2 * bytes.capacity()))
                            .put(bytes);
            while (bytes.position() < count) {
                read(count - bytes.position(), wanted - bytes.position());
            }
            bytes.flip();
        }
        return bytes;
    }

    /** Moves past bytes that were peeked at. They stay in the buffer until the next peek. */
    void skip(int count) {
        bytes.position(bytes.position() + count);
    }

    private void read(int neededBytes, int wantedBytes) throws IOException {
        if (readPosition == rangeEnd) {
            closeRange();
            long end = Math.max(plannedEnd, (long) readPosition + Math.max(neededBytes, readPosition - startPosition));
            rangeEnd = (int) Math.min(end, segment.sizeBytes());
            range = downloader.bucket().store().get(key(), readPosition, rangeEnd - readPosition);
        }
        int from = bytes.position();
        bytes.limit(from + Math.min(wantedBytes, rangeEnd - readPosition));
        while (bytes.hasRemaining()) {
            if (range.read(bytes) < 0) {
                throw new EOFException("the object " + key() + " has arrived incomplete");
            }
        }
        int count = bytes.position() - from;
        if (copy.isPresent()) {
            copy.get().write(readPosition - startPosition, bytes.slice(from, count));
        }
        readPosition += count;
    }

    private void closeRange() throws IOException {
        if (range != null) {
            range.close();
            range = null;
        }
    }

    @Override
    public void close() throws IOException {
        downloader.ended(bytes, readPosition - startPosition);
        closeRange();
    }
}
