package io.ottla.wire.batch.codec;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Compresses records with gzip (RFC 1952). */
public final class GzipCodec implements Codec {
    private static final int BUFFER_SIZE = 8 * 1024;

    @Override
    public Unpacker unpacker() {
        return new GzipUnpacker();
    }

    @Override
    public InputStream unpack(ByteBuffer packed) throws IOException {
        return new ShallowInput(packed);
    }

    @Override
    public OutputStream pack(OutputStream sink, int level) throws IOException {
        return new LevelledOutput(sink, level);
    }

    /** Java's stream calls itself for each empty member, so a long row of them would overflow the stack. */
    private static final class ShallowInput extends GZIPInputStream {
        private static final int DEPTH_MAX = 256;

        private int depth;

        ShallowInput(ByteBuffer packed) throws IOException {
            super(new BufferInput(packed), BUFFER_SIZE);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (depth > DEPTH_MAX) {
                throw new IOException("too many members in a row are empty");
            }
            depth++;
            try {
                return super.read(target, offset, length);
            } finally {
                depth--;
            }
        }
    }

    private static final class LevelledOutput extends GZIPOutputStream {
        LevelledOutput(OutputStream sink, int level) throws IOException {
            super(sink, BUFFER_SIZE);
            def.setLevel(level);
        }
    }
}
