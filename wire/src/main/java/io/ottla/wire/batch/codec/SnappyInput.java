package io.ottla.wire.batch.codec;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.xerial.snappy.SnappyError;
import org.xerial.snappy.SnappyErrorCode;
import org.xerial.snappy.SnappyInputStream;

/**
 * Unpacks data that was compressed with Snappy. The library's own stream throws an {@link Error} for impossible chunk
 * sizes. Callers of this class get an {@link IOException} instead, as for other invalid input. For use by one thread.
 */
final class SnappyInput extends InputStream {
    private final InputStream in;

    SnappyInput(ByteBuffer packed) throws IOException {
        try {
            this.in = new SnappyInputStream(new BufferInput(packed));
        } catch (SnappyError e) {
            throw asBadInput(e);
        }
    }

    @Override
    public int read() throws IOException {
        try {
            return in.read();
        } catch (SnappyError e) {
            throw asBadInput(e);
        } catch (StackOverflowError e) {
            throw tooManyHeaders(e);
        }
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        try {
            return in.read(target, offset, length);
        } catch (SnappyError e) {
            throw asBadInput(e);
        } catch (StackOverflowError e) {
            throw tooManyHeaders(e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** An old library, which the application of an embedded broker may bring, calls itself for each empty stream. */
    private static IOException tooManyHeaders(StackOverflowError error) {
        return new IOException("too many streams in a row are empty", error);
    }

    private static IOException asBadInput(SnappyError error) {
        if (error.errorCode == SnappyErrorCode.FAILED_TO_LOAD_NATIVE_LIBRARY) {
            throw error;
        }
        return new IOException(error.getMessage(), error);
    }
}
