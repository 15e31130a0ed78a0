package io.ottla.formats.avro;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** Compares our reading, comparing and decoding with Apache Avro's, on random schemas and values. */
class LibraryAgreementTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    @Seeded(2_000)
    void textsAreThoseOfTheLibrary(Seeds seeds) {
        seeds.forEach(seed -> {
            String text = RandomSchema.of(seed, seed);
            ParsedSchema schema = Avros.parse(text);
            assertThat(schema.text()).isEqualTo(library(text).toString());
            assertThat(Avros.parse(schema.text()).text()).isEqualTo(schema.text());
            assertThat(Avros.parse(schema.normalizedText()).normalizedText()).isEqualTo(schema.normalizedText());
        });
    }

    @Test
    @Seeded(4_000)
    void verdictsAreThoseOfTheLibrary(Seeds seeds) {
        long compatible = seeds.sum(seed -> {
            Random random = new Random(seed);
            long shape = random.nextLong();
            String reader = RandomSchema.of(shape, random.nextLong());
            String writer = RandomSchema.of(shape, random.nextLong());
            boolean expected = SchemaCompatibility.checkReaderWriterCompatibility(library(reader), library(writer))
                            .getType()
                    == SchemaCompatibility.SchemaCompatibilityType.COMPATIBLE;
            assertThat(isCompatible(reader, writer, Direction.BACKWARD))
                    .as("%s reads %s", reader, writer)
                    .isEqualTo(expected);
            assertThat(isCompatible(writer, reader, Direction.FORWARD)).isEqualTo(expected);
            return expected ? 1 : 0;
        });
        if (seeds.areMany()) {
            assertThat(compatible).isBetween(seeds.count() / 10, seeds.count() * 9 / 10);
        }
    }

    @Test
    @Seeded(2_000)
    void valuesOfTheLibraryPassAndDamagedOnesPassOnlyIfItReadsThem(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            String text = RandomSchema.of(random.nextLong(), seed);
            Schema type = library(text);
            ParsedSchema schema = Avros.parse(text);
            byte[] bytes = encoded(type, random);
            assertThat(JSON.readTree(schema.toJson(ByteBuffer.wrap(bytes)))).hasSameSizeAs(type.getFields());
            for (int round = 0; round < 10; round++) {
                byte[] damaged = Arrays.copyOf(bytes, Math.max(1, bytes.length + random.nextInt(5) / 4));
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
                checkDamaged(schema, type, damaged);
            }
        });
    }

    @Test
    @Seeded(2_000)
    void aDamagedTextIsRefusedOrPrintsAsItself(Seeds seeds) {
        List<String> pieces =
                List.of("null", "1", "-1", "[]", "{}", "\"\"", "\".\"", "\"int\"", "\"enum\"", "[[]]", "");
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            String text = RandomSchema.of(random.nextLong(), seed);
            var tokens =
                    Pattern.compile("\"[^\"]*\"|\\d+").matcher(text).results().toList();
            var token = tokens.get(random.nextInt(tokens.size()));
            String piece = random.nextBoolean()
                    ? pieces.get(random.nextInt(pieces.size()))
                    : tokens.get(random.nextInt(tokens.size())).group();
            String printed;
            try {
                printed = Avros.parse(text.substring(0, token.start()) + piece + text.substring(token.end()))
                        .text();
            } catch (InvalidSchemaException refused) {
                assertThat(refused.getMessage()).matches("(at|its) .*");
                return;
            }
            assertThat(Avros.parse(printed).text()).isEqualTo(printed);
        });
    }

    @Test
    @Seeded(2_000)
    void aPrintedValueIsEncodedAsTheLibraryDoesIt(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            String text = RandomSchema.of(random.nextLong(), seed);
            Schema type = library(text);
            ParsedSchema schema = Avros.parse(text);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            new GenericDatumWriter<>(type)
                    .write(value(type, random, 0), EncoderFactory.get().directBinaryEncoder(bytes, null));
            ByteBuffer payload = ByteBuffer.wrap(bytes.toByteArray());

            assertThat(schema.fromJson(schema.toJson(payload), schema.typesIn(payload)))
                    .as(text)
                    .isEqualTo(bytes.toByteArray());
        });
    }

    @Test
    @Seeded(1_000)
    void theLibrarysJsonIsEncodedAsTheLibraryDoesIt(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            // The library prints nothing for a record without any value.
            String text = Avros.json(Avros.record(
                    "Outer", Avros.field("a", RandomSchema.of(random.nextLong(), seed)), Avros.field("b", "'int'")));
            Schema type = library(text);
            Object value = value(type, random, 0);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            ByteArrayOutputStream json = new ByteArrayOutputStream();
            for (var encoder : List.of(
                    EncoderFactory.get().directBinaryEncoder(bytes, null),
                    EncoderFactory.get().jsonEncoder(type, json))) {
                new GenericDatumWriter<>(type).write(value, encoder);
                encoder.flush();
            }

            assertThat(Avros.parse(text)
                            .write(json.toString(StandardCharsets.UTF_8), Map.of(), JsonForm.AVRO)
                            .bytes())
                    .as(text)
                    .isEqualTo(bytes.toByteArray());
        });
    }

    private static void checkDamaged(ParsedSchema schema, Schema type, byte[] damaged) throws IOException {
        try {
            JSON.readTree(schema.toJson(ByteBuffer.wrap(damaged)));
        } catch (UndecodableException refused) {
            return;
        }
        try {
            readWhole(type, damaged, false);
        } catch (NullPointerException gapInGrammar) {
            // The library's classic reader fails on some recursive schemas.
            readWhole(type, damaged, true);
        }
    }

    private static void readWhole(Schema type, byte[] bytes, boolean isFast) throws IOException {
        BinaryDecoder decoder = DecoderFactory.get().binaryDecoder(bytes, null);
        new GenericDatumReader<>(type, type, new GenericData().setFastReaderEnabled(isFast)).read(null, decoder);
        assertThat(decoder.isEnd()).isTrue();
    }

    private static boolean isCompatible(String next, String earlier, Direction direction)
            throws InvalidSchemaException {
        return Avros.parse(next)
                .compareWith(Avros.parse(earlier), direction, Effort.ofRequest())
                .isEmpty();
    }

    private static Schema library(String text) {
        return new Schema.Parser().setValidateDefaults(false).parse(text);
    }

    private static byte[] encoded(Schema type, Random random) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Encoder encoder = random.nextBoolean()
                ? EncoderFactory.get().binaryEncoder(bytes, null)
                : new EncoderFactory().configureBlockSize(64).blockingBinaryEncoder(bytes, null);
        new GenericDatumWriter<>(type).write(value(type, random, 0), encoder);
        encoder.flush();
        return bytes.toByteArray();
    }

    /** Many bit patterns mean NaN, but all are printed alike. So only Java's own is returned. */
    private static float anyFloat(Random random) {
        float number = Float.intBitsToFloat(random.nextInt());
        return Float.isNaN(number) ? Float.NaN : number;
    }

    private static Object value(Schema type, Random random, int level) {
        IntStream items = IntStream.range(0, random.nextInt(level < 6 ? 4 : 1));
        return switch (type.getType()) {
            case NULL -> null;
            case BOOLEAN -> random.nextBoolean();
            case INT -> random.nextInt() >> random.nextInt(Integer.SIZE);
            case LONG -> random.nextLong() >> random.nextInt(Long.SIZE);
            case FLOAT -> anyFloat(random);
            case DOUBLE -> random.nextGaussian();
            case BYTES -> ByteBuffer.allocate(random.nextInt(9));
            case STRING -> "a text, ".repeat(random.nextInt(3)) + "\u00e9\"".repeat(random.nextInt(2) * 200);
            case FIXED -> new GenericData.Fixed(type);
            case ENUM -> new GenericData.EnumSymbol(type, type.getEnumSymbols().get(random.nextInt(2)));
            case UNION ->
                value(type.getTypes().get(random.nextInt(type.getTypes().size())), random, level);
            case ARRAY ->
                items.mapToObj(item -> value(type.getElementType(), random, level + 1))
                        .toList();
            case MAP -> {
                Map<String, Object> map = new TreeMap<>();
                items.forEach(item -> map.put("key" + item, value(type.getValueType(), random, level + 1)));
                yield map;
            }
            case RECORD -> {
                GenericData.Record record = new GenericData.Record(type);
                type.getFields().forEach(field -> record.put(field.pos(), value(field.schema(), random, level + 1)));
                yield record;
            }
        };
    }
}
