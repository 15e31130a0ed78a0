package io.ottla.compat.batches;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import net.jpountz.xxhash.XXHashFactory;

/** Writes LZ4's frame format 1.6 and its block format. The blocks are written here, since lz4-java cannot link them. */
record Lz4Frames(Recipe recipe) {
    private static final String MAGIC = "04224d18";
    private static final String LEGACY_MAGIC = "02214c18";
    private static final int STORED = Integer.MIN_VALUE;
    private static final int MATCH_MIN = 4;
    private static final int DISTANCE_MAX = 65_535;
    private static final int LONG_LENGTH = 15;

    /** A block ends with literals, and its last match begins at least this far from its end. */
    private static final int LAST_LITERALS = 12;

    byte[] frame(byte[] content) {
        if (recipe.is(Trait.LZ4_MAGIC, "legacy")) {
            byte[] block = compressed(content, 0, content.length, new HashMap<>());
            return new Bytes()
                    .hex(LEGACY_MAGIC)
                    .littleEndian(block.length, Integer.BYTES)
                    .add(block)
                    .toArray();
        }
        Bytes frame = header(content.length);
        writeBlocks(frame, content);
        if (!recipe.is(Trait.LZ4_END_MARK, "none")) {
            frame.littleEndian(recipe.is(Trait.LZ4_END_MARK, "topBit") ? STORED : 0, Integer.BYTES);
        }
        writeChecksum(frame, Trait.LZ4_CONTENT_CHECKSUM, content);
        return frame.toArray();
    }

    private Bytes header(int contentBytes) {
        int flags = (recipe.number(Trait.LZ4_VERSION) << 6)
                | (recipe.is(Trait.LZ4_BLOCKS, "linked") ? 0 : 0x20)
                | (recipe.isOdd(Trait.LZ4_BLOCK_CHECKSUMS) ? 0x10 : 0)
                | (recipe.isOdd(Trait.LZ4_CONTENT_SIZE) ? 0x08 : 0)
                | (recipe.isOdd(Trait.LZ4_CONTENT_CHECKSUM) ? 0x04 : 0)
                | (recipe.is(Trait.LZ4_RESERVED, "flag") ? 0x02 : 0)
                | (recipe.isOdd(Trait.LZ4_DICTIONARY) ? 0x01 : 0);
        int blockLimit = (recipe.is(Trait.LZ4_RESERVED, "highBit") ? 0x80 : 0)
                | (recipe.number(Trait.LZ4_BLOCK_LIMIT) << 4)
                | (recipe.is(Trait.LZ4_RESERVED, "lowBit") ? 0x01 : 0);
        Bytes header = new Bytes().hex(MAGIC).int8(flags).int8(blockLimit);
        if (recipe.isOdd(Trait.LZ4_CONTENT_SIZE)) {
            header.littleEndian(recipe.stated(Trait.LZ4_CONTENT_SIZE, contentBytes), Long.BYTES);
        }
        if (recipe.isOdd(Trait.LZ4_DICTIONARY)) {
            header.littleEndian(recipe.number(Trait.LZ4_DICTIONARY), Integer.BYTES);
        }
        // Clients before Kafka 0.10 hashed the magic too (KIP-57).
        byte[] fields = header.toArray();
        int from = recipe.is(Trait.LZ4_HEADER_CHECKSUM, "withMagic") ? 0 : Integer.BYTES;
        int checksum = hash(Arrays.copyOfRange(fields, from, fields.length)) >> Byte.SIZE;
        return header.int8(recipe.is(Trait.LZ4_HEADER_CHECKSUM, "wrong") ? checksum ^ 1 : checksum);
    }

    private void writeBlocks(Bytes frame, byte[] content) {
        Map<Integer, Integer> positions = new HashMap<>();
        int at = 0;
        for (byte[] piece :
                Bytes.split(content, recipe.number(Trait.LZ4_BLOCK_BYTES), recipe.get(Trait.LZ4_EMPTY_BLOCK))) {
            if (!recipe.is(Trait.LZ4_BLOCKS, "linked")) {
                positions.clear();
            }
            byte[] compressed = compressed(content, at, at + piece.length, positions);
            boolean isStored = piece.length == 0
                    ? recipe.is(Trait.LZ4_EMPTY_FORM, "stored")
                    : recipe.is(Trait.LZ4_BLOCKS, "stored") || compressed.length > piece.length;
            byte[] block = isStored ? piece : compressed;
            frame.littleEndian((isStored ? STORED : 0) | block.length, Integer.BYTES)
                    .add(block);
            writeChecksum(frame, Trait.LZ4_BLOCK_CHECKSUMS, block);
            at += piece.length;
        }
    }

    private void writeChecksum(Bytes frame, Trait trait, byte[] bytes) {
        if (recipe.isOdd(trait)) {
            frame.littleEndian(recipe.stated(trait, hash(bytes)), Integer.BYTES);
        }
    }

    /** @param positions for each four bytes that a match may refer to, their last position in the content */
    private static byte[] compressed(byte[] content, int from, int end, Map<Integer, Integer> positions) {
        Bytes block = new Bytes();
        ByteBuffer words = ByteBuffer.wrap(content);
        int literalsAt = from;
        int at = from;
        while (at + MATCH_MIN + LAST_LITERALS <= end) {
            Integer earlier = positions.put(words.getInt(at), at);
            if (earlier == null || at - earlier > DISTANCE_MAX) {
                at++;
                continue;
            }
            int length = MATCH_MIN;
            while (at + length + LAST_LITERALS < end && content[earlier + length] == content[at + length]) {
                length++;
            }
            writeLiterals(block, Arrays.copyOfRange(content, literalsAt, at), length - MATCH_MIN);
            writeLongLength(block.littleEndian(at - earlier, Short.BYTES), length - MATCH_MIN);
            at += length;
            literalsAt = at;
        }
        writeLiterals(block, Arrays.copyOfRange(content, literalsAt, end), 0);
        return block.toArray();
    }

    private static void writeLiterals(Bytes block, byte[] literals, int matchLength) {
        block.int8((Math.min(literals.length, LONG_LENGTH) << 4) | Math.min(matchLength, LONG_LENGTH));
        writeLongLength(block, literals.length);
        block.add(literals);
    }

    private static void writeLongLength(Bytes block, int length) {
        for (int left = length - LONG_LENGTH; left >= 0; left -= 255) {
            block.int8(Math.min(left, 255));
        }
    }

    private static int hash(byte[] bytes) {
        return XXHashFactory.safeInstance().hash32().hash(bytes, 0, bytes.length, 0);
    }
}
