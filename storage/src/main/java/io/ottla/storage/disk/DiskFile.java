package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * An open file. Only one thread at a time may write or truncate the file. Meanwhile, other threads may call {@link
 * #read}, {@link #size}, {@link #transferTo} and {@link #force}.
 */
public interface DiskFile extends AutoCloseable {
    /**
     * Writes {@code count} buffers, from {@code first} on, one after the other at {@code position}. It uses as few
     * system calls as possible, and moves each buffer's position to its limit. After an exception, any part of the
     * bytes may be in the file.
     */
    void write(long position, ByteBuffer[] buffers, int first, int count) throws IOException;

    /** Writes the remaining bytes of {@code buffer} at {@code position}. */
    void write(long position, ByteBuffer buffer) throws IOException;

    /**
     * Reads from {@code position} on until {@code target} is full or the file ends.
     *
     * @return the number of bytes read
     * @throws IOException also at a bad sector. {@link Sectors} reads around those
     */
    int read(long position, ByteBuffer target) throws IOException;

    /** The unit in which the file's bytes become unreadable. The kernel reads whole pages, even from smaller sectors. */
    default int sectorBytes() {
        return 4096;
    }

    long size() throws IOException;

    /** Cuts the file to {@code sizeBytes}; does nothing when it is not longer. */
    void truncate(long sizeBytes) throws IOException;

    /** Forces the content and the length of the file to disk. A failure is final: see {@link Fsync}. */
    void force() throws IOException;

    /** As {@link #force}, but may leave out the time of the last change. That saves a write if the file has not grown. */
    default void forceData() throws IOException {
        force();
    }

    /**
     * Sends up to {@code count} bytes from {@code position} on to {@code target}, by the kernel alone if possible.
     *
     * @return how many bytes {@code target} took; 0 when it takes none at the moment
     */
    long transferTo(long position, long count, WritableByteChannel target) throws IOException;

    @Override
    void close() throws IOException;
}
