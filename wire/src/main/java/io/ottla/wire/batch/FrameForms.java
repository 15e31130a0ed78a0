package io.ottla.wire.batch;

import io.ottla.wire.batch.codec.Lz4Frame;
import java.nio.ByteBuffer;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Finds the compressed bytes that Java's consumer reads, but librdkafka may not. For example, librdkafka reads only the
 * first member of gzip, and fails at bytes after an LZ4 frame.
 */
final class FrameForms {
    private static final int GZIP_FLAGS_AT = 3;
    private static final int GZIP_HEADER_SIZE = 10;
    private static final int GZIP_HEADER_CRC = 0x02;
    private static final int GZIP_EXTRA = 0x04;
    private static final int GZIP_NAME = 0x08;
    private static final int GZIP_COMMENT = 0x10;
    private static final int GZIP_RESERVED = 0xE0;

    private FrameForms() {}

    /** Tells if librdkafka can decompress a batch, which Java's stream has decompressed to {@code unpackedBytes}. */
    static boolean isRegular(RecordBatch batch, int unpackedBytes) {
        return switch (Compression.forId(batch.compressionId()).orElseThrow()) {
            case NONE, ZSTD -> true;
            case GZIP -> isOneMember(batch.records(), unpackedBytes);
            case SNAPPY -> SnappyBlocks.isOneStream(batch.records());
            case LZ4 -> Lz4Frame.isPlain(batch.records());
        };
    }

    /** A member ends with its content's size. So the first member is the last, if it has content and the last has all. */
    private static boolean isOneMember(ByteBuffer gzip, int unpackedBytes) {
        int flags = gzip.get(GZIP_FLAGS_AT);
        if ((flags & GZIP_RESERVED) != 0
                || Integer.reverseBytes(gzip.getInt(gzip.limit() - Integer.BYTES)) != unpackedBytes) {
            return false;
        }
        Inflater inflater = new Inflater(/* nowrap= */ true);
        try {
            inflater.setInput(gzip.position(endOfHeader(gzip, flags)));
            return inflater.inflate(new byte[1]) > 0;
        } catch (DataFormatException e) {
            return false;
        } finally {
            inflater.end();
        }
    }

    private static int endOfHeader(ByteBuffer gzip, int flags) {
        int at = GZIP_HEADER_SIZE;
        if ((flags & GZIP_EXTRA) != 0) {
            at += Short.BYTES + Character.reverseBytes(gzip.getChar(at));
        }
        // The name and the comment each end with a zero.
        for (int texts = Integer.bitCount(flags & (GZIP_NAME | GZIP_COMMENT)); texts > 0; at++) {
            texts -= gzip.get(at) == 0 ? 1 : 0;
        }
        return at + ((flags & GZIP_HEADER_CRC) == 0 ? 0 : Short.BYTES);
    }
}
