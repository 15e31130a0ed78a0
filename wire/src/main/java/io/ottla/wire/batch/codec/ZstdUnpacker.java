package io.ottla.wire.batch.codec;

import com.github.luben.zstd.ZstdDecompressCtx;
import java.nio.ByteBuffer;

/**
 * Unpacks one frame of Zstandard, and keeps the library's context and window for the next frame.
 *
 * <p>Consumers decompress a frame as a stream. The library's call for whole frames is more lenient: it ignores the
 * limits of the window. So this class streams too, which costs one copy out of the window.
 */
final class ZstdUnpacker implements Codec.Unpacker {
    private static final int FRAME_MAGIC = 0x28_B5_2F_FD;
    private static final int DESCRIPTOR_AT = 4;
    private static final int WINDOW_AT = 5;
    private static final int SINGLE_SEGMENT = 0x20;
    private static final int DICTIONARY_ID = 0x03;
    private static final int CONTENT_SIZE_SHIFT = 6;
    private static final int SIZE_OF_TWO_BYTES_MIN = 256;
    private static final int WINDOW_LOG_MIN = 10;
    private static final int WINDOW_BYTES_MAX = 1 << 27;

    /** The limit of a block. With room for all the content that a frame states, the library switches to its lenient call. */
    private static final int STEP_BYTES = 128 * 1024;

    private final ZstdDecompressCtx context = new ZstdDecompressCtx();

    /** False for an old library, which the application of an embedded broker may bring. */
    static boolean isSupported() {
        try {
            ZstdDecompressCtx.class.getMethod("decompressDirectByteBufferStream", ByteBuffer.class, ByteBuffer.class);
            ZstdDecompressCtx.class.getMethod("reset");
            return true;
        } catch (NoSuchMethodException e) {
            return false;
        }
    }

    @Override
    public int unpack(ByteBuffer packed, ByteBuffer target) {
        long windowBytes = windowBytes(packed);
        if (packed.getInt(0) != FRAME_MAGIC
                || (packed.get(DESCRIPTOR_AT) & DICTIONARY_ID) != 0
                || windowBytes >= WINDOW_BYTES_MAX) {
            return DECLINED;
        }
        // Content beyond the window could refer to bytes that only a context with a larger buffer still has.
        int room = (int) Math.min(target.limit(), windowBytes);
        context.reset();
        while (true) {
            int size = target.position();
            target.limit(Math.min(room, size + STEP_BYTES));
            if (context.decompressDirectByteBufferStream(target, packed)) {
                return packed.hasRemaining() || statesOtherSize(packed, target.position())
                        ? DECLINED
                        : target.position();
            }
            if (target.position() == size) {
                return DECLINED;
            }
        }
    }

    /** After an empty last block, version 1.5 of the library accepts as much content as its reused buffer can hold. */
    private static boolean statesOtherSize(ByteBuffer packed, int size) {
        int descriptor = Byte.toUnsignedInt(packed.get(DESCRIPTOR_AT));
        boolean isSingle = (descriptor & SINGLE_SEGMENT) != 0;
        int at = isSingle ? WINDOW_AT : WINDOW_AT + 1;
        return switch (1 << (descriptor >> CONTENT_SIZE_SHIFT)) {
            case Byte.BYTES -> isSingle && Byte.toUnsignedInt(packed.get(at)) != size;
            case Short.BYTES -> SIZE_OF_TWO_BYTES_MIN + Character.reverseBytes(packed.getChar(at)) != size;
            case Integer.BYTES -> Integer.reverseBytes(packed.getInt(at)) != size;
            default -> Long.reverseBytes(packed.getLong(at)) != size;
        };
    }

    /** The frame's window, rounded down to a power of two. That of a single segment spans all content. */
    private static long windowBytes(ByteBuffer packed) {
        return (packed.get(DESCRIPTOR_AT) & SINGLE_SEGMENT) != 0
                ? WINDOW_BYTES_MAX - 1
                : 1L << (WINDOW_LOG_MIN + (Byte.toUnsignedInt(packed.get(WINDOW_AT)) >> 3));
    }
}
