package io.ottla.broker.net;

import io.ottla.wire.io.EncodedMessage;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/** A response that can encode itself. Used by one thread at a time. */
public interface ResponseBody {
    /** The size of the response in bytes, with its record data. The header need not be counted. */
    int size();

    /** The bytes that go out in front of those in {@link #size}: the size itself, and a header. */
    default int prefixBytes() {
        return Integer.BYTES;
    }

    /** The size of the record data that is sent from files, in bytes. */
    int externalSize();

    /** True if the response carries records, in files or in memory. */
    default boolean hasRecords() {
        return externalSize() > 0;
    }

    /**
     * Encodes the response, with its size in front.
     *
     * @param allocator returns a buffer with room for the given number of bytes; called once
     */
    EncodedMessage encode(IntFunction<ByteBuffer> allocator);
}
