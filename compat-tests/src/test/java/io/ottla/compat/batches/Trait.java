package io.ottla.compat.batches;

import java.util.List;
import java.util.Locale;

/** A field or a choice in the format of a batch, with the values that are tried. The first value is the plain one. */
enum Trait {
    CODEC("none gzip snappy lz4 zstd"),
    TOPIC("keeps uncompresses recompresses compacts stamps"),
    /** A large batch has over 64 KiB, and a huge one is too large for Ottla's I/O loop. */
    SIZE("small single large largeRecord incompressible huge"),
    PRODUCE_VERSION("9 3 6 7 12"),

    BATCH_BASE_OFFSET("0 1 -1"),
    BATCH_LENGTH("right oneMore oneLess 0 -1 48"),
    BATCH_LEADER_EPOCH("-1 0 7 -2"),
    BATCH_MAGIC("2 0 1 3 -1"),
    BATCH_CRC("right wrong"),
    BATCH_CODEC_ID("right 0 1 2 3 4 5 7"),
    BATCH_ATTRIBUTE("none appendTime transactional control deleteHorizon bit7 bit15"),
    BATCH_LAST_DELTA("right oneMore oneLess -1 2147483647"),
    BATCH_COUNT("right oneMore oneLess 0 -1"),
    /** Changes the count and the last offset delta together. */
    BATCH_RECORDS("right oneMore oneLess 0 100000"),
    BATCH_TIME("past future 0 -1 -2 9223372036854775807 -9223372036854775808"),
    BATCH_MAX_TIME("right oneMore oneLess -1 0 9223372036854775807"),
    BATCH_PRODUCER("none new noEpoch noSequence laterSequence lastSequence negativeId negativeEpoch onlyEpoch"),
    BATCH_FOLLOWER("none batch header byte zeros"),

    /** The record that has the traits below. */
    RECORD_PLACE("last first all"),
    RECORD_SIZE("right oneMore oneLess 0 -1 1000000"),
    RECORD_ATTRIBUTES("0 7 8 -16"),
    RECORD_TIME_DELTA("right -5 -1700000000001 -1700000000002 4000000000000 9223372036854775807"),
    RECORD_OFFSET_DELTA("right oneMore oneLess 0 -1 300"),
    RECORD_KEY("text null empty minusTwo oneMore oneLess"),
    RECORD_VALUE("text null empty minusTwo oneMore oneLess"),
    RECORD_HEADERS("0 1 3 200"),
    RECORD_HEADER_COUNT("right oneMore oneLess -1 1000000"),
    RECORD_HEADER_KEY("text null empty minusTwo oneMore unicode"),
    RECORD_HEADER_VALUE("text null empty minusTwo oneMore"),
    RECORD_PADDING("0 1 7"),
    /** An overflowing varint has bits beyond its type, and a too long one has a byte beyond its limit. */
    RECORD_VARINTS("shortest padded longest overflowing tooLong"),
    RECORD_VARINT_FIELD("all size time offset key value headers"),

    /** A frame is a member of gzip, a stream of snappy, or a frame of LZ4 or zstd. */
    PACKED_FRAMES("one two emptyFirst emptyBetween emptyLast skippableFirst skippableBetween skippableLast twice"),
    PACKED_END("whole cut1 cut4 cut8 cutHalf cutAll zero zeros text"),
    /** The place of a flipped bit, in thousandths of the compressed bytes. */
    PACKED_FLIP("none 0 20 50 110 230 370 500 640 810 930 999"),

    GZIP_WRAPPER("gzip zlib none"),
    GZIP_METHOD("8 7"),
    GZIP_FLAG("none text reserved"),
    GZIP_EXTRA("none 0 6 65535"),
    GZIP_NAME("none 0 9 70000"),
    GZIP_COMMENT("none 0 9"),
    GZIP_HEADER_CRC("none right wrong"),
    GZIP_BLOCKS("deflated stored huffman flushed"),
    GZIP_CRC("right wrong"),
    GZIP_SIZE("right oneMore 0"),

    SNAPPY_FRAMING("xerial none official"),
    SNAPPY_VERSION("1 0 2 -1 16777216"),
    SNAPPY_OLDEST_VERSION("1 0 2 16777216"),
    SNAPPY_CHUNK_BYTES("32768 100 1000000"),
    SNAPPY_EMPTY_CHUNK("none first between last"),
    SNAPPY_EMPTY_FORM("block noBytes"),
    SNAPPY_CHUNK_SIZE("right oneMore oneLess -1"),
    SNAPPY_BLOCK_SIZE("right oneMore oneLess 0"),
    SNAPPY_BLOCKS("compressed literal"),

    LZ4_MAGIC("frame legacy"),
    LZ4_VERSION("1 0 2 3"),
    LZ4_RESERVED("none flag lowBit highBit"),
    LZ4_BLOCKS("independent linked stored"),
    LZ4_BLOCK_LIMIT("4 5 6 7 3 0"),
    LZ4_BLOCK_BYTES("65536 100 65537 1000000"),
    LZ4_BLOCK_CHECKSUMS("none right wrong"),
    LZ4_CONTENT_SIZE("none right 0 oneMore oneLess -1"),
    LZ4_CONTENT_CHECKSUM("none right wrong"),
    LZ4_DICTIONARY("none 0 7"),
    LZ4_HEADER_CHECKSUM("right wrong withMagic"),
    LZ4_EMPTY_BLOCK("none first between last"),
    LZ4_EMPTY_FORM("compressed stored"),
    LZ4_END_MARK("zero topBit none"),

    ZSTD_BLOCKS("compressed raw smallRaw oneRaw repeated reserved"),
    /** The window's logarithm. A single segment has no window, and states its content size. */
    ZSTD_WINDOW("21 single 10 16 17 23 27 28 31 41"),
    ZSTD_WINDOW_EIGHTHS("0 1 7"),
    ZSTD_CONTENT_SIZE("none right 0 oneMore oneLess -1"),
    ZSTD_SIZE_FIELD("shortest 4 8"),
    ZSTD_CHECKSUM("none right wrong"),
    ZSTD_DICTIONARY("none 0 7"),
    ZSTD_BIT("none unused reserved"),
    ZSTD_EMPTY_BLOCK("none first last");

    private final List<String> options;

    Trait(String options) {
        this.options = List.of(options.split(" "));
    }

    String plain() {
        return options.getFirst();
    }

    List<String> oddValues() {
        return options.subList(1, options.size());
    }

    /** The name in a recipe, such as {@code lz4.block.limit}. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '.');
    }

    /** True for the traits that each generated batch draws. */
    boolean isSetting() {
        return this == CODEC || this == TOPIC || this == SIZE;
    }

    /** True for the traits of the compressed bytes in this codec. */
    boolean shapesFramesOf(String codec) {
        return key().startsWith(codec + ".") || (key().startsWith("packed.") && !codec.equals("none"));
    }

    boolean appliesTo(String codec) {
        return shapesFramesOf(codec) || CODEC.options.stream().noneMatch(this::shapesFramesOf);
    }

    List<String> options() {
        return options;
    }
}
