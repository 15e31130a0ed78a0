package io.ottla.wire.batch.codec;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.xerial.snappy.SnappyOutputStream;

/**
 * Compresses records with snappy, in the framing of the snappy-java library, as Kafka does. Some clients, such as
 * librdkafka, send a single block without framing; it is read as well.
 */
public final class SnappyCodec implements Codec {
    @Override
    public Unpacker unpacker() {
        return new SnappyUnpacker();
    }

    @Override
    public InputStream unpack(ByteBuffer packed) throws IOException {
        return new SnappyInput(packed);
    }

    /** Ignores {@code level}, since snappy has none. */
    @Override
    public OutputStream pack(OutputStream sink, int level) {
        return new SnappyOutputStream(sink);
    }
}
