package io.ottla.wire.batch;

import io.ottla.wire.batch.codec.Codec;
import io.ottla.wire.batch.codec.GzipCodec;
import io.ottla.wire.batch.codec.Lz4Codec;
import io.ottla.wire.batch.codec.SnappyCodec;
import io.ottla.wire.batch.codec.ZstdCodec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** The compression of a batch's records. The constants are in the order of their ids. */
public enum Compression {
    NONE(0, "none", Levels.NONE),
    GZIP(1, "gzip", new Levels(1, 9, -1)),
    SNAPPY(2, "snappy", Levels.NONE),
    LZ4(3, "lz4", new Levels(1, 17, Lz4Codec.FAST_LEVEL)),
    ZSTD(4, "zstd", new Levels(-131_072, 22, 3));

    /** The valid levels of a compression. The default may lie outside of the range, as gzip's -1 does. */
    private record Levels(int lowest, int highest, int standard) {
        /** For a compression without levels. */
        static final Levels NONE = new Levels(0, 0, 0);
    }

    private static final Compression[] BY_ID = values();

    private final int id;
    private final String configName;
    private final Levels levels;

    Compression(int id, String configName, Levels levels) {
        this.id = id;
        this.configName = configName;
        this.levels = levels;
    }

    /** The compression with this id; empty for unknown ids. */
    public static Optional<Compression> forId(int id) {
        return id >= 0 && id < BY_ID.length ? Optional.of(BY_ID[id]) : Optional.empty();
    }

    /** The compression with this name in {@code compression.type}; empty for other names. */
    public static Optional<Compression> forName(String name) {
        return Arrays.stream(BY_ID).filter(one -> one.configName.equals(name)).findFirst();
    }

    /** The id in a batch's attributes. */
    public int id() {
        return id;
    }

    public String configName() {
        return configName;
    }

    /** The level that applies when none is set. */
    public int defaultLevel() {
        return levels.standard;
    }

    /** Tells if the level is valid. */
    public boolean hasLevel(int level) {
        return level == levels.standard || (level >= levels.lowest && level <= levels.highest);
    }

    /** Tells if the library for this compression can be used. Loads it on first use. */
    public boolean isAvailable() {
        return missingLibrary().isEmpty();
    }

    /**
     * Unpacks the remaining bytes of a client's buffer all at once. The compression must be {@linkplain #isAvailable available}.
     *
     * @throws UnpackedSizeException when the bytes grow to more than {@code bytesMax}
     * @throws IOException when they are invalid
     */
    public byte[] unpack(ByteBuffer packed, int bytesMax) throws IOException {
        if (this == NONE) {
            byte[] bytes = new byte[packed.remaining()];
            packed.duplicate().get(bytes);
            return bytes;
        }
        try (InputStream in = codec().unpackProduced(packed)) {
            byte[] bytes = in.readNBytes(bytesMax);
            if (in.read() >= 0) {
                throw new UnpackedSizeException(bytesMax);
            }
            return bytes;
        } catch (RuntimeException e) {
            throw new IOException("the bytes are not valid " + configName, e);
        }
    }

    /** Loads the library for this compression on first use. Returns an error text if that fails. */
    Optional<String> missingLibrary() {
        return switch (this) {
            case NONE, GZIP -> Optional.empty();
            case SNAPPY -> CodecLibraries.Snappy.LIBRARY.problem();
            case LZ4 -> CodecLibraries.Lz4.LIBRARY.problem();
            case ZSTD -> CodecLibraries.Zstd.LIBRARY.problem();
        };
    }

    /** Returns the codec, and loads its library on first use. {@link #NONE} has no codec. */
    Codec codec() {
        return switch (this) {
            case NONE -> throw new IllegalStateException("there is no codec for uncompressed records");
            case GZIP -> new GzipCodec();
            case SNAPPY -> CodecLibraries.Snappy.SPARE.orElseGet(() -> new SnappyCodec());
            case LZ4 -> CodecLibraries.Lz4.SPARE.orElseGet(() -> new Lz4Codec());
            case ZSTD -> CodecLibraries.Zstd.SPARE.orElseGet(() -> new ZstdCodec());
        };
    }

    /**
     * The highest possible ratio of unpacked to compressed size, from the definition of each format. Deflate can pack
     * 258 bytes into 2 bits, snappy 64 bytes into 3 bytes, LZ4 255 bytes into 1 byte, and zstd 128 KiB into 4 bytes.
     */
    int growthMax() {
        return switch (this) {
            case NONE -> 1;
            case GZIP -> 1_032;
            case SNAPPY -> 22;
            case LZ4 -> 255;
            case ZSTD -> 32_768;
        };
    }
}
