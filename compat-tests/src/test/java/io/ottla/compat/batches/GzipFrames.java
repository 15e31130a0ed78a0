package io.ottla.compat.batches;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** Writes members of gzip (RFC 1952), with blocks of deflate (RFC 1951). */
record GzipFrames(Recipe recipe) {
    private static final int FLUSHED_BYTES = 150;

    byte[] frame(byte[] content) {
        if (recipe.isOdd(Trait.GZIP_WRAPPER)) {
            return deflated(content);
        }
        return new Bytes()
                .add(header())
                .add(deflated(content))
                .littleEndian(recipe.stated(Trait.GZIP_CRC, crc(content)), Integer.BYTES)
                .littleEndian(recipe.stated(Trait.GZIP_SIZE, content.length), Integer.BYTES)
                .toArray();
    }

    private byte[] header() {
        int flags = (recipe.is(Trait.GZIP_FLAG, "text") ? 0x01 : 0)
                | (recipe.isOdd(Trait.GZIP_HEADER_CRC) ? 0x02 : 0)
                | (recipe.isOdd(Trait.GZIP_EXTRA) ? 0x04 : 0)
                | (recipe.isOdd(Trait.GZIP_NAME) ? 0x08 : 0)
                | (recipe.isOdd(Trait.GZIP_COMMENT) ? 0x10 : 0)
                | (recipe.is(Trait.GZIP_FLAG, "reserved") ? 0x20 : 0);
        // The last bytes are the time, the compressor's effort and the operating system.
        Bytes header = new Bytes()
                .hex("1f8b")
                .int8(recipe.number(Trait.GZIP_METHOD))
                .int8(flags)
                .hex("01020304" + "00" + "03");
        if (recipe.isOdd(Trait.GZIP_EXTRA)) {
            int size = recipe.number(Trait.GZIP_EXTRA);
            header.littleEndian(size, Short.BYTES).add(new byte[size]);
        }
        for (Trait text : List.of(Trait.GZIP_NAME, Trait.GZIP_COMMENT)) {
            if (recipe.isOdd(text)) {
                header.add("x".repeat(recipe.number(text)).getBytes(US_ASCII)).int8(0);
            }
        }
        if (recipe.isOdd(Trait.GZIP_HEADER_CRC)) {
            header.littleEndian(recipe.stated(Trait.GZIP_HEADER_CRC, crc(header.toArray())), Short.BYTES);
        }
        return header.toArray();
    }

    private byte[] deflated(byte[] content) {
        int level = recipe.is(Trait.GZIP_BLOCKS, "stored") ? Deflater.NO_COMPRESSION : Deflater.DEFAULT_COMPRESSION;
        Deflater deflater = new Deflater(level, /* nowrap= */ !recipe.is(Trait.GZIP_WRAPPER, "zlib"));
        if (recipe.is(Trait.GZIP_BLOCKS, "huffman")) {
            deflater.setStrategy(Deflater.HUFFMAN_ONLY);
        }
        ByteArrayOutputStream blocks = new ByteArrayOutputStream();
        // With this option, each flush writes an empty stored block.
        try (var out = new DeflaterOutputStream(blocks, deflater, recipe.is(Trait.GZIP_BLOCKS, "flushed"))) {
            for (byte[] piece : Bytes.split(content, FLUSHED_BYTES)) {
                out.write(piece);
                out.flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deflater.end();
        }
        return blocks.toByteArray();
    }

    private static long crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return crc.getValue();
    }
}
