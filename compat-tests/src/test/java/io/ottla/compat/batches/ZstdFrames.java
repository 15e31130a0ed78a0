package io.ottla.compat.batches;

import com.github.luben.zstd.ZstdCompressCtx;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import net.jpountz.xxhash.XXHashFactory;

/** Writes frames of Zstandard (RFC 8878). Only the content of compressed blocks comes from the library. */
record ZstdFrames(Recipe recipe) {
    private static final int RAW = 0;
    private static final int REPEATED = 1;
    private static final int RESERVED = 3;
    private static final int BLOCK_HEADER_SIZE = 3;
    private static final int BLOCK_BYTES_MAX = 128 * 1024;
    private static final int WINDOW_LOG_MIN = 10;
    private static final int SIZE_OF_TWO_BYTES_MIN = 256;

    /** The magic, the descriptor and the window. */
    private static final int SHORT_HEADER_SIZE = 6;

    private record Block(int type, int size, byte[] bytes) {}

    byte[] frame(byte[] content) {
        Bytes frame = header(content.length);
        List<Block> blocks = new ArrayList<>(blocks(content));
        if (blocks.isEmpty() || recipe.isOdd(Trait.ZSTD_EMPTY_BLOCK)) {
            blocks.add(recipe.is(Trait.ZSTD_EMPTY_BLOCK, "first") ? 0 : blocks.size(), new Block(RAW, 0, new byte[0]));
        }
        for (int index = 0; index < blocks.size(); index++) {
            Block block = blocks.get(index);
            int head = (block.size() << 3) | (block.type() << 1) | (index == blocks.size() - 1 ? 1 : 0);
            frame.littleEndian(head, BLOCK_HEADER_SIZE).add(block.bytes());
        }
        if (recipe.isOdd(Trait.ZSTD_CHECKSUM)) {
            long hash = XXHashFactory.safeInstance().hash64().hash(content, 0, content.length, 0);
            frame.littleEndian(recipe.stated(Trait.ZSTD_CHECKSUM, hash), Integer.BYTES);
        }
        return frame.toArray();
    }

    private Bytes header(int contentBytes) {
        boolean isSingle = recipe.is(Trait.ZSTD_WINDOW, "single");
        long size = recipe.stated(Trait.ZSTD_CONTENT_SIZE, contentBytes);
        int sizeBytes = sizeBytes(size, isSingle);
        int descriptor = (Integer.numberOfTrailingZeros(Math.max(1, sizeBytes)) << 6)
                | (isSingle ? 0x20 : 0)
                | (recipe.is(Trait.ZSTD_BIT, "unused") ? 0x10 : 0)
                | (recipe.is(Trait.ZSTD_BIT, "reserved") ? 0x08 : 0)
                | (recipe.isOdd(Trait.ZSTD_CHECKSUM) ? 0x04 : 0)
                | (recipe.isOdd(Trait.ZSTD_DICTIONARY) ? 0x01 : 0);
        Bytes header = new Bytes().hex("28b52ffd").int8(descriptor);
        if (!isSingle) {
            header.int8(((recipe.number(Trait.ZSTD_WINDOW) - WINDOW_LOG_MIN) << 3)
                    | recipe.number(Trait.ZSTD_WINDOW_EIGHTHS));
        }
        if (recipe.isOdd(Trait.ZSTD_DICTIONARY)) {
            header.int8(recipe.number(Trait.ZSTD_DICTIONARY));
        }
        return header.littleEndian(sizeBytes == Short.BYTES ? size - SIZE_OF_TWO_BYTES_MIN : size, sizeBytes);
    }

    /** The width of the field with the content size; 0 if there is none. */
    private int sizeBytes(long size, boolean isSingle) {
        if (recipe.isOdd(Trait.ZSTD_SIZE_FIELD)) {
            return recipe.number(Trait.ZSTD_SIZE_FIELD);
        }
        if (!isSingle && !recipe.isOdd(Trait.ZSTD_CONTENT_SIZE)) {
            return 0;
        }
        if (size < SIZE_OF_TWO_BYTES_MIN) {
            return isSingle ? Byte.BYTES : Integer.BYTES;
        }
        return size - SIZE_OF_TWO_BYTES_MIN <= Character.MAX_VALUE ? Short.BYTES : Integer.BYTES;
    }

    private List<Block> blocks(byte[] content) {
        return switch (recipe.get(Trait.ZSTD_BLOCKS)) {
            case "raw" -> uncompressed(RAW, content, BLOCK_BYTES_MAX);
            case "smallRaw" -> uncompressed(RAW, content, 100);
            case "oneRaw" -> uncompressed(RAW, content, content.length);
            case "repeated" -> uncompressed(REPEATED, content, 1);
            case "reserved" -> uncompressed(RESERVED, content, BLOCK_BYTES_MAX);
            default -> compressed(content);
        };
    }

    private static List<Block> uncompressed(int type, byte[] content, int blockBytes) {
        return Bytes.split(content, blockBytes).stream()
                .map(piece -> new Block(type, piece.length, piece))
                .toList();
    }

    private static List<Block> compressed(byte[] content) {
        ByteBuffer frame;
        try (ZstdCompressCtx library = new ZstdCompressCtx()) {
            frame = ByteBuffer.wrap(library.setContentSize(false).compress(content))
                    .position(SHORT_HEADER_SIZE);
        }
        List<Block> blocks = new ArrayList<>();
        while (frame.hasRemaining()) {
            int head = Byte.toUnsignedInt(frame.get()) | (Character.reverseBytes(frame.getChar()) << Byte.SIZE);
            int type = (head >> 1) & 3;
            byte[] bytes = new byte[type == REPEATED ? 1 : head >> 3];
            frame.get(bytes);
            blocks.add(new Block(type, head >> 3, bytes));
        }
        return blocks;
    }
}
