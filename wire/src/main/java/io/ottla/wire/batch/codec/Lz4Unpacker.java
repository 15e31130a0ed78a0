package io.ottla.wire.batch.codec;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import net.jpountz.xxhash.XXHash32;
import net.jpountz.xxhash.XXHashFactory;

/** Unpacks one {@link Lz4Frame} whose blocks all have content, and that no bytes follow. */
final class Lz4Unpacker implements Codec.Unpacker {
    private final LZ4SafeDecompressor blocks = LZ4Factory.fastestInstance().safeDecompressor();
    private final XXHash32 hash = XXHashFactory.fastestInstance().hash32();

    /**
     * False for an old library, which the application of an embedded broker may bring. For a match with the invalid
     * offset 0, its Java code leaves the bytes of an earlier batch in the target.
     */
    static boolean isSupported() {
        int literals = 8;
        // The literals, a match of four bytes with the offset 0, and the twelve literals that end a block.
        byte[] block = HexFormat.of().parseHex("80" + "00".repeat(literals) + "0000" + "c0" + "00".repeat(12));
        ByteBuffer target = ByteBuffer.allocate(64).putInt(literals, -1);
        try {
            LZ4Factory.fastestInstance()
                    .safeDecompressor()
                    .decompress(ByteBuffer.wrap(block), 0, block.length, target, 0, target.limit());
            return target.getInt(literals) == 0;
        } catch (LZ4Exception refused) {
            return true;
        }
    }

    @Override
    public int unpack(ByteBuffer packed, ByteBuffer target) {
        if (!Lz4Frame.hasKnownDescriptor(packed) || !Lz4Input.hasIntactHeader(packed)) {
            return DECLINED;
        }
        int size = unpackBlocks(packed.position(Lz4Frame.headerChecksumAt(packed) + 1), target);
        boolean isSound = size > 0
                && !Lz4Frame.statesOtherSize(packed, size)
                && (!Lz4Frame.has(packed, Lz4Frame.CONTENT_CHECKSUM)
                        || nextInt(packed) == hash.hash(target, 0, size, 0));
        return isSound && !packed.hasRemaining() ? size : DECLINED;
    }

    private int unpackBlocks(ByteBuffer packed, ByteBuffer target) {
        int blockBytesMax = Lz4Frame.blockBytesMax(packed);
        boolean hasChecksums = Lz4Frame.has(packed, Lz4Frame.BLOCK_CHECKSUMS);
        int size = 0;
        for (int head = nextInt(packed); head != 0; head = nextInt(packed)) {
            int at = packed.position();
            int length = head & Integer.MAX_VALUE;
            if (length > Math.min(blockBytesMax, packed.remaining())) {
                return DECLINED;
            }
            packed.position(at + length);
            if (hasChecksums && nextInt(packed) != hash.hash(packed, at, length, 0)) {
                return DECLINED;
            }
            int count = length;
            if (head < 0) {
                target.put(size, packed, at, length);
            } else {
                int room = Math.min(blockBytesMax, target.limit() - size);
                count = blocks.decompress(packed, at, length, target, size, room);
            }
            if (count <= 0) {
                return DECLINED;
            }
            size += count;
        }
        return size;
    }

    private static int nextInt(ByteBuffer packed) {
        return Integer.reverseBytes(packed.getInt());
    }
}
