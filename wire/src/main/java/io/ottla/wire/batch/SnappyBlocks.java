package io.ottla.wire.batch;

import java.nio.ByteBuffer;

/**
 * Measures snappy's blocks without unpacking them. A block is unpacked into the heap as a whole, and snappy is the only
 * format that sets no limit to its size.
 */
public final class SnappyBlocks {
    /** Begins the header of snappy-java's framing. Each block then follows its packed size. Headers may recur. */
    private static final long MAGIC = 0x82_53_4E_41_50_50_59_00L;

    private static final int HEADER_SIZE = 16;
    private static final int SIZE_FIELD_MAX = 5;

    private SnappyBlocks() {}

    /** The unpacked size of the batch's largest block; 0 for other compressions. Damage is left to the codec. */
    public static long largest(RecordBatch batch) {
        if (batch.compressionId() != Compression.SNAPPY.id()) {
            return 0;
        }
        ByteBuffer rest = batch.records();
        if (!isAtHeader(rest)) {
            return unpackedSize(rest, rest.remaining());
        }
        long largest = 0;
        while (rest.remaining() > Integer.BYTES) {
            int size = HEADER_SIZE;
            if (!isAtHeader(rest)) {
                size = Math.clamp(rest.getInt(), 0, rest.remaining());
                largest = Math.max(largest, unpackedSize(rest, size));
            }
            rest.position(rest.position() + size);
        }
        return largest;
    }

    /** Tells if the bytes are a single block, or one header and then only complete blocks. */
    static boolean isOneStream(ByteBuffer packed) {
        if (!isAtHeader(packed)) {
            return true;
        }
        long at = HEADER_SIZE;
        while (at + Integer.BYTES <= packed.limit()) {
            // A further header begins with a size that leads beyond the end.
            at += Integer.BYTES + Integer.toUnsignedLong(packed.getInt((int) at));
        }
        return at == packed.limit();
    }

    private static boolean isAtHeader(ByteBuffer bytes) {
        return bytes.remaining() >= HEADER_SIZE && bytes.getLong(bytes.position()) == MAGIC;
    }

    /** The size with which the next block begins, but no more than its bytes can unpack to. */
    private static long unpackedSize(ByteBuffer rest, int blockBytes) {
        long size = 0;
        for (int i = 0; i < Math.min(SIZE_FIELD_MAX, blockBytes); i++) {
            byte group = rest.get(rest.position() + i);
            size |= (group & 0x7FL) << (7 * i);
            if (group >= 0) {
                break;
            }
        }
        return Math.min(size, (long) blockBytes * Compression.SNAPPY.growthMax());
    }
}
