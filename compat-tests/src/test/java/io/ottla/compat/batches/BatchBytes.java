package io.ottla.compat.batches;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/** Writes the batch of a recipe: its header, and its records in their frames. */
final class BatchBytes {
    private static final long PAST_MS = 1_700_000_000_000L;
    private static final long FUTURE_MS = 9_000_000_000_000L;
    private static final int HEADER_SIZE = 61;

    /** The leader epoch, the magic and the CRC. */
    private static final int UNCHECKED_BYTES = 9;

    /** LZ4 and zstd share this frame, which has no content. */
    private static final String SKIPPABLE_FRAME = "502a4d18" + "03000000" + "010203";

    private final Recipe recipe;
    private final RecordBytes records;

    BatchBytes(Recipe recipe) {
        this.recipe = recipe;
        this.records = new RecordBytes(recipe);
    }

    /** @param producerId an id that the broker has not seen, for the recipes with a producer */
    byte[] build(long producerId) {
        byte[] checked = checkedPart(producerId);
        CRC32C crc = new CRC32C();
        crc.update(checked);
        byte[] batch = new Bytes()
                .bigEndian(recipe.number(Trait.BATCH_BASE_OFFSET), Long.BYTES)
                .bigEndian(recipe.stated(Trait.BATCH_LENGTH, UNCHECKED_BYTES + checked.length), Integer.BYTES)
                .bigEndian(recipe.number(Trait.BATCH_LEADER_EPOCH), Integer.BYTES)
                .int8(recipe.number(Trait.BATCH_MAGIC))
                .bigEndian(recipe.stated(Trait.BATCH_CRC, crc.getValue()), Integer.BYTES)
                .add(checked)
                .toArray();
        byte[] follower = switch (recipe.get(Trait.BATCH_FOLLOWER)) {
            case "batch" -> batch;
            case "header" -> Arrays.copyOf(batch, HEADER_SIZE);
            case "byte" -> new byte[1];
            case "zeros" -> new byte[HEADER_SIZE];
            default -> new byte[0];
        };
        return new Bytes().add(batch).add(follower).toArray();
    }

    private byte[] checkedPart(long producerId) {
        long count = recipe.stated(Trait.BATCH_RECORDS, records.count());
        long baseTimeMs = switch (recipe.get(Trait.BATCH_TIME)) {
            case "past" -> PAST_MS;
            case "future" -> FUTURE_MS;
            default -> Long.parseLong(recipe.get(Trait.BATCH_TIME));
        };
        return new Bytes()
                .bigEndian(attributes(), Short.BYTES)
                .bigEndian(recipe.stated(Trait.BATCH_LAST_DELTA, count - 1), Integer.BYTES)
                .bigEndian(baseTimeMs, Long.BYTES)
                .bigEndian(recipe.stated(Trait.BATCH_MAX_TIME, baseTimeMs + records.count() - 1), Long.BYTES)
                .add(producer(producerId))
                .bigEndian(recipe.stated(Trait.BATCH_COUNT, count), Integer.BYTES)
                .add(recipe.is(Trait.CODEC, "none") ? records.all() : flipped(ended(frames(records.all()))))
                .toArray();
    }

    private long attributes() {
        int flag = switch (recipe.get(Trait.BATCH_ATTRIBUTE)) {
            case "appendTime" -> 0x08;
            case "transactional" -> 0x10;
            case "control" -> 0x20;
            case "deleteHorizon" -> 0x40;
            case "bit7" -> 0x80;
            case "bit15" -> 0x8000;
            default -> 0;
        };
        return flag | recipe.stated(Trait.BATCH_CODEC_ID, Trait.CODEC.options().indexOf(recipe.get(Trait.CODEC)));
    }

    private byte[] producer(long newId) {
        return switch (recipe.get(Trait.BATCH_PRODUCER)) {
            case "new" -> producer(newId, 0, 0);
            case "noEpoch" -> producer(newId, -1, 0);
            case "noSequence" -> producer(newId, 0, -1);
            case "laterSequence" -> producer(newId, 0, 5);
            case "lastSequence" -> producer(newId, 0, Integer.MAX_VALUE);
            case "negativeId" -> producer(-newId, 0, 0);
            case "negativeEpoch" -> producer(newId, -2, 0);
            case "onlyEpoch" -> producer(-1, 3, 5);
            default -> producer(-1, -1, -1);
        };
    }

    private static byte[] producer(long id, int epoch, int sequence) {
        return new Bytes()
                .bigEndian(id, Long.BYTES)
                .bigEndian(epoch, Short.BYTES)
                .bigEndian(sequence, Integer.BYTES)
                .toArray();
    }

    private byte[] frames(byte[] content) {
        UnaryOperator<byte[]> frame = switch (recipe.get(Trait.CODEC)) {
            case "gzip" -> new GzipFrames(recipe)::frame;
            case "snappy" -> new SnappyFrames(recipe)::frame;
            case "lz4" -> new Lz4Frames(recipe)::frame;
            default -> new ZstdFrames(recipe)::frame;
        };
        String form = recipe.get(Trait.PACKED_FRAMES);
        if (form.equals("twice")) {
            return new Bytes()
                    .add(frame.apply(content))
                    .add(frame.apply(content))
                    .toArray();
        }
        int frameBytes = form.equals("two") ? content.length / 2 + 1 : content.length;
        String emptyPlace = form.replaceFirst("empty|skippable", "").toLowerCase(Locale.ROOT);
        Bytes frames = new Bytes();
        for (byte[] piece : Bytes.split(content, frameBytes, emptyPlace)) {
            if (piece.length == 0 && form.startsWith("skippable")) {
                frames.hex(SKIPPABLE_FRAME);
            } else {
                frames.add(frame.apply(piece));
            }
        }
        return frames.toArray();
    }

    private byte[] ended(byte[] packed) {
        return switch (recipe.get(Trait.PACKED_END)) {
            case "cut1" -> Arrays.copyOf(packed, packed.length - 1);
            case "cut4" -> Arrays.copyOf(packed, packed.length - 4);
            case "cut8" -> Arrays.copyOf(packed, packed.length - 8);
            case "cutHalf" -> Arrays.copyOf(packed, packed.length / 2);
            case "cutAll" -> new byte[0];
            case "zero" -> Arrays.copyOf(packed, packed.length + 1);
            case "zeros" -> Arrays.copyOf(packed, packed.length + 32);
            case "text" ->
                new Bytes()
                        .add(packed)
                        .add("\0\0\0\7trailing bytes".getBytes(UTF_8))
                        .toArray();
            default -> packed;
        };
    }

    private byte[] flipped(byte[] packed) {
        if (recipe.isOdd(Trait.PACKED_FLIP) && packed.length > 0) {
            int at = packed.length * recipe.number(Trait.PACKED_FLIP) / 1_000;
            packed[at] ^= (byte) (1 << (at % Byte.SIZE));
        }
        return packed;
    }
}
