package io.ottla.wire.batch;

import io.ottla.wire.batch.codec.Codec.Unpacker;
import io.ottla.wire.io.DirectMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A buffer and the codecs' contexts, with which one thread at a time unpacks whole batches without allocating.
 *
 * <p>The process has a fixed number of spaces, however many threads and brokers come and go. A thread takes the same
 * space each time, unless another thread is using it. A space takes no memory before its first use, and all buffers
 * together stay within a share of the heap's size.
 *
 * <p>A space refuses nothing. If it does not unpack a batch, the caller reads the batch as a stream, which finds the error.
 */
final class UnpackSpace implements AutoCloseable {
    /** A buffer begins with as much as an I/O loop unpacks at once. */
    private static final int FIRST_BYTES = 256 * 1024;

    private static final int GROWTH_FACTOR = 4;
    static final int LARGEST_BYTES = 4 << 20;
    private static final int HEAP_SHARE = 32;

    private static final AtomicLong BYTES_LEFT =
            new AtomicLong(Runtime.getRuntime().maxMemory() / HEAP_SHARE);

    /** Few spaces on a small machine, so that the memory that they touch stays small. */
    private static final UnpackSpace[] ALL = Stream.generate(UnpackSpace::new)
            .limit(2L * Runtime.getRuntime().availableProcessors())
            .toArray(UnpackSpace[]::new);

    private final AtomicBoolean isTaken = new AtomicBoolean();
    private final Unpacker[] unpackersById = new Unpacker[Compression.values().length];
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    private UnpackSpace() {}

    /** Takes a free space until it is closed. Returns null if all are in use. */
    static UnpackSpace take() {
        long first = Thread.currentThread().threadId();
        for (int i = 0; i < ALL.length; i++) {
            UnpackSpace space = ALL[Math.floorMod(first + i, ALL.length)];
            if (space.isTaken.compareAndSet(false, true)) {
                return space;
            }
        }
        return null;
    }

    /**
     * Unpacks the records of a batch in direct memory, whose compression is available.
     *
     * @return the records, valid until this space is closed. Null if they are damaged, have an unusual form, or are larger
     *     than {@code bytesMax} or than this space can grow
     */
    ByteBuffer unpack(RecordBatch batch, int bytesMax) {
        int id = batch.compressionId();
        if (unpackersById[id] == null) {
            unpackersById[id] = Compression.forId(id).orElseThrow().codec().unpacker();
        }
        do {
            int size = buffer.capacity() == 0 ? Unpacker.DECLINED : attempt(unpackersById[id], batch, bytesMax);
            if (size != Unpacker.DECLINED) {
                return buffer.clear().limit(size);
            }
        } while (buffer.capacity() < bytesMax && grow());
        return null;
    }

    private int attempt(Unpacker unpacker, RecordBatch batch, int bytesMax) {
        try {
            return unpacker.unpack(batch.records(), buffer.clear().limit(Math.min(buffer.capacity(), bytesMax)));
        } catch (IOException | RuntimeException e) {
            return Unpacker.DECLINED;
        }
    }

    private boolean grow() {
        int size = Math.max(FIRST_BYTES, buffer.capacity() * GROWTH_FACTOR);
        int more = size - buffer.capacity();
        if (size > LARGEST_BYTES || BYTES_LEFT.getAndUpdate(left -> left < more ? left : left - more) < more) {
            return false;
        }
        try {
            buffer = DirectMemory.allocate(size);
            return true;
        } catch (OutOfMemoryError usedUp) {
            // No space grows again, since Java collects garbage and waits for half a second before each refusal.
            BYTES_LEFT.set(0);
            return false;
        }
    }

    @Override
    public void close() {
        isTaken.set(false);
    }
}
