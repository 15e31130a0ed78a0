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
 * Compresses records with LZ4. The result is one frame of independent 64 KiB blocks without checksums, as in Kafka. Can
 * unpack any frame of independent blocks, and ignores bytes after the frame.
 */
public final class Lz4Codec implements Codec {
    /** The library has a fast compressor, and a thorough one with levels. Kafka's default level selects the fast one. */
    public static final int FAST_LEVEL = 9;

    static final int FRAME_MAGIC = 0x04_22_4D_18;

    @Override
    public Unpacker unpacker() {
        return Lz4Unpacker.isSupported() ? new Lz4Unpacker() : (packed, target) -> Unpacker.DECLINED;
    }

    @Override
    public InputStream unpack(ByteBuffer packed) throws IOException {
        // The library would pass over skippable frames, at which Kafka's consumers stop.
        if (packed.remaining() < Integer.BYTES || packed.getInt(packed.position()) != FRAME_MAGIC) {
            throw new IOException("they do not begin with a frame");
        }
        boolean firstFrameOnly = true;
        return new LZ4FrameInputStream(new BufferInput(packed), firstFrameOnly);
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
