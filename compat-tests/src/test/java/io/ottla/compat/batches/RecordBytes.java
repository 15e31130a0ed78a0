package io.ottla.compat.batches;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Random;

/** Writes the records of a recipe, before their compression. */
final class RecordBytes {
    private static final int VARINT_BYTES_MAX = 5;
    private static final int VARLONG_BYTES_MAX = 10;
    private static final Recipe PLAIN = Recipe.parse("codec=none");

    private final Recipe recipe;
    private final int count;
    private final int valueBytes;

    RecordBytes(Recipe recipe) {
        this.recipe = recipe;
        this.count = switch (recipe.get(Trait.SIZE)) {
            case "small" -> 4;
            case "single" -> 1;
            case "largeRecord" -> 2;
            default -> 100;
        };
        this.valueBytes = switch (recipe.get(Trait.SIZE)) {
            case "small", "single" -> 90;
            case "largeRecord" -> 70_000;
            case "huge" -> 3_000;
            default -> 800;
        };
    }

    int count() {
        return count;
    }

    byte[] all() {
        Bytes records = new Bytes();
        for (int index = 0; index < count; index++) {
            boolean isOdd = recipe.is(Trait.RECORD_PLACE, "all")
                    || index == (recipe.is(Trait.RECORD_PLACE, "first") ? 0 : count - 1);
            Recipe traits = isOdd ? recipe : PLAIN;
            byte[] body = body(traits, index);
            records.add(varint(traits, "size", traits.stated(Trait.RECORD_SIZE, body.length)))
                    .add(body);
        }
        return records.toArray();
    }

    private byte[] body(Recipe traits, int index) {
        Bytes body = new Bytes()
                .int8(traits.number(Trait.RECORD_ATTRIBUTES))
                .add(varint(traits, "time", traits.stated(Trait.RECORD_TIME_DELTA, index)))
                .add(varint(traits, "offset", traits.stated(Trait.RECORD_OFFSET_DELTA, index)))
                .add(part(traits, Trait.RECORD_KEY, "key", ("key " + index).getBytes(UTF_8)))
                .add(part(traits, Trait.RECORD_VALUE, "value", value(index)));
        boolean needsHeader = traits.isOdd(Trait.RECORD_HEADER_KEY) || traits.isOdd(Trait.RECORD_HEADER_VALUE);
        int headers = Math.max(traits.number(Trait.RECORD_HEADERS), needsHeader ? 1 : 0);
        body.add(varint(traits, "headers", traits.stated(Trait.RECORD_HEADER_COUNT, headers)));
        for (int header = 0; header < headers; header++) {
            body.add(part(traits, Trait.RECORD_HEADER_KEY, "headers", ("name" + header % 2).getBytes(UTF_8)))
                    .add(part(traits, Trait.RECORD_HEADER_VALUE, "headers", ("text" + header).getBytes(UTF_8)));
        }
        return body.add(new byte[traits.number(Trait.RECORD_PADDING)]).toArray();
    }

    private byte[] value(int index) {
        if (recipe.is(Trait.SIZE, "incompressible")) {
            byte[] noise = new byte[valueBytes];
            new Random(index).nextBytes(noise);
            return noise;
        }
        String words = "the value of record " + index + " ";
        return words.repeat(valueBytes / words.length()).getBytes(UTF_8);
    }

    /** A size, and the bytes that follow it. */
    private static byte[] part(Recipe traits, Trait trait, String field, byte[] text) {
        byte[] content = switch (traits.get(trait)) {
            case "null", "empty", "minusTwo" -> new byte[0];
            case "unicode" -> "größe €".getBytes(UTF_8);
            default -> text;
        };
        long size = switch (traits.get(trait)) {
            case "null" -> -1;
            case "minusTwo" -> -2;
            case "oneMore", "oneLess" -> traits.stated(trait, content.length);
            default -> content.length;
        };
        return new Bytes().add(varint(traits, field, size)).add(content).toArray();
    }

    private static byte[] varint(Recipe traits, String field, long value) {
        boolean isOdd = traits.is(Trait.RECORD_VARINT_FIELD, "all") || traits.is(Trait.RECORD_VARINT_FIELD, field);
        String form = isOdd ? traits.get(Trait.RECORD_VARINTS) : "shortest";
        int longest = field.equals("time") ? VARLONG_BYTES_MAX : VARINT_BYTES_MAX;
        int sizeMin = switch (form) {
            case "shortest" -> 1;
            case "padded" -> 3;
            case "tooLong" -> longest + 1;
            default -> longest;
        };
        byte[] bytes = new Bytes()
                .unsignedVarint((value << 1) ^ (value >> 63), sizeMin)
                .toArray();
        if (form.equals("overflowing")) {
            bytes[bytes.length - 1] |= 0x40;
        }
        return bytes;
    }
}
