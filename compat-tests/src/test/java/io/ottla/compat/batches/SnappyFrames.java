package io.ottla.compat.batches;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyFramedOutputStream;

/** Writes blocks of snappy: alone, in the framing of snappy-java (xerial), or in the official framing. */
record SnappyFrames(Recipe recipe) {
    /** The tag of a literal whose length, less one, follows in four bytes. */
    private static final int LONG_LITERAL = 63 << 2;

    byte[] frame(byte[] content) {
        try {
            return switch (recipe.get(Trait.SNAPPY_FRAMING)) {
                case "none" -> block(content);
                case "official" -> official(content);
                default -> xerial(content);
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] xerial(byte[] content) throws IOException {
        Bytes stream = new Bytes()
                .hex("82534e4150505900")
                .bigEndian(recipe.number(Trait.SNAPPY_VERSION), Integer.BYTES)
                .bigEndian(recipe.number(Trait.SNAPPY_OLDEST_VERSION), Integer.BYTES);
        for (byte[] piece :
                Bytes.split(content, recipe.number(Trait.SNAPPY_CHUNK_BYTES), recipe.get(Trait.SNAPPY_EMPTY_CHUNK))) {
            byte[] block = piece.length == 0 && recipe.isOdd(Trait.SNAPPY_EMPTY_FORM) ? piece : block(piece);
            stream.bigEndian(recipe.stated(Trait.SNAPPY_CHUNK_SIZE, block.length), Integer.BYTES)
                    .add(block);
        }
        return stream.toArray();
    }

    private static byte[] official(byte[] content) throws IOException {
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        try (OutputStream out = new SnappyFramedOutputStream(stream)) {
            out.write(content);
        }
        return stream.toByteArray();
    }

    private byte[] block(byte[] content) throws IOException {
        Bytes block =
                new Bytes().unsignedVarint(Math.max(0, recipe.stated(Trait.SNAPPY_BLOCK_SIZE, content.length)), 1);
        if (recipe.is(Trait.SNAPPY_BLOCKS, "literal") && content.length > 0) {
            return block.int8(LONG_LITERAL)
                    .littleEndian(content.length - 1, Integer.BYTES)
                    .add(content)
                    .toArray();
        }
        byte[] compressed = Snappy.compress(content);
        int sizeBytes = new Bytes().unsignedVarint(content.length, 1).toArray().length;
        return block.add(Arrays.copyOfRange(compressed, sizeBytes, compressed.length))
                .toArray();
    }
}
