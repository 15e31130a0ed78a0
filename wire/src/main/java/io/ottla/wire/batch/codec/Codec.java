package io.ottla.wire.batch.codec;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Compresses and decompresses the records of a batch. Implementations are immutable, so any thread may use them. */
public interface Codec {
    /**
     * Returns a stream that decompresses the bytes between position and limit of {@code packed}. The position and limit
     * do not change. The caller must close the stream.
     *
     * <p>Damaged bytes may declare a huge size. So the stream's memory grows only with the bytes that it has read. It
     * may also keep its latest output in memory, up to a limit.
     *
     * @throws IOException when the bytes are invalid; reading the stream may throw it, too
     */
    InputStream unpack(ByteBuffer packed) throws IOException;

    /**
     * Like {@link #unpack}, for bytes that a client has just sent. The stream also fails at forms that {@link #unpack}
     * reads from a log, but that would stop a consumer.
     */
    default InputStream unpackProduced(ByteBuffer packed) throws IOException {
        return unpack(packed);
    }

    /** Returns a stream that compresses into {@code sink}. Closing it closes {@code sink}. */
    OutputStream pack(OutputStream sink, int level) throws IOException;

    /** Returns a new unpacker, which is meant to serve many batches. */
    Unpacker unpacker();

    /**
     * Decompresses the forms that usual producers write and all consumers read, from direct memory into direct memory. It
     * allocates nothing. For use by one thread at a time.
     */
    interface Unpacker {
        /**
         * Decompresses the bytes from 0 to the limit of {@code packed} into {@code target}, from 0 to at most its limit.
         * Both buffers are big-endian and at position 0. Their positions and limits may change.
         *
         * @return the unpacked size, if {@link Codec#unpackProduced} returns the same bytes without an error. Otherwise {@link
         *     #DECLINED}, which may also mean that the form is unusual or that the target is too small
         * @throws IOException when the bytes are invalid; a library may throw a {@link RuntimeException} instead
         */
        int unpack(ByteBuffer packed, ByteBuffer target) throws IOException;

        int DECLINED = -1;
    }

    /** Thrown for content behind the place that Java's consumer takes for the end. To Kafka, records are missing then. */
    final class EarlyEndException extends IOException {
        private static final long serialVersionUID = 1L;

        public EarlyEndException(String message) {
            super(message);
        }
    }
}
