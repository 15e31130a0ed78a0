package io.ottla.wire.batch.codec;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4FrameInputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.xxhash.XXHashFactory;

/**
 * Compresses records with LZ4. The result is one frame of independent 64 KiB blocks without checksums, as in Kafka. The
 * streams ignore bytes after the frame.
 */
public final class Lz4Codec implements Codec {
    /** The library has a fast compressor, and a thorough one with levels. Kafka's default level selects the fast one. */
    public static final int FAST_LEVEL = 9;

    @Override
    public Unpacker unpacker() {
        return Lz4Unpacker.isSupported() ? new Lz4Unpacker() : (packed, target) -> Unpacker.DECLINED;
    }

    @Override
    public InputStream unpack(ByteBuffer packed) throws IOException {
        ByteBuffer frame = packed.slice();
        if (frame.limit() >= Integer.BYTES
                && frame.getInt(0) == Lz4Frame.MAGIC
                && !Lz4Frame.hasKnownDescriptor(frame)) {
            // A log can have frames with linked blocks, which release 1.3.0 has stored.
            return new LZ4FrameInputStream(new BufferInput(frame), /* readSingleFrame= */ true);
        }
        return new Lz4Input(frame, Lz4Input.Origin.LOG);
    }

    @Override
    public InputStream unpackProduced(ByteBuffer packed) throws IOException {
        return new Lz4Input(packed, Lz4Input.Origin.PRODUCER);
    }

    @Override
    public OutputStream pack(OutputStream sink, int level) throws IOException {
        LZ4Factory factory = LZ4Factory.fastestInstance();
        LZ4Compressor compressor = level == FAST_LEVEL ? factory.fastCompressor() : factory.highCompressor(level);
        long unknownSize = -1;
        return new LZ4FrameOutputStream(
                sink,
                LZ4FrameOutputStream.BLOCKSIZE.SIZE_64KB,
                unknownSize,
                compressor,
                XXHashFactory.fastestInstance().hash32(),
                LZ4FrameOutputStream.FLG.Bits.BLOCK_INDEPENDENCE);
    }
}
