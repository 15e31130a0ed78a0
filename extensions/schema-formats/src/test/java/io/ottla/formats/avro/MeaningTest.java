package io.ottla.formats.avro;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.Conversions;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value of a logical type keeps its meaning in each compatible version. */
@Guarantee("schema-compatibility")
class MeaningTest {
    private static final List<String> LOGICAL = Stream.of(
                    "int date, int time-millis, long time-micros, long timestamp-millis, long timestamp-micros,",
                    "long timestamp-nanos, long local-timestamp-millis, long local-timestamp-micros, bytes decimal 9 2,",
                    "bytes decimal 9 4, bytes decimal 9, bytes big-decimal, fixed decimal 9 2, fixed decimal 9 4, fixed uuid,",
                    "string uuid")
            .flatMap(line -> Stream.of(line.split(", ?")))
            .toList();
    private static final List<String> PLAIN = List.of("int", "long", "float", "double", "bytes", "string", "fixed");

    @Test
    @Seeded(10_000)
    void theLibraryReadsTheValueThatItWrote(Seeds seeds) {
        long compatible = seeds.sum(seed -> {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            String writer = type(LOGICAL.get(random.nextInt(LOGICAL.size())));
            String reader = random.nextBoolean() ? type(pick(random)) : union(type(pick(random)), type(pick(random)));
            if (!problems(reader, writer, Direction.BACKWARD).isEmpty()) {
                return 0;
            }
            Schema written = new Schema.Parser().parse(Avros.json(writer));
            Object value = value(written, random);
            byte[] bytes = encoded(written, value);
            Object read = read(bytes, written, new Schema.Parser().parse(Avros.json(reader)), withConversions());

            // A reader without the logical type may get the plain count of a time, or the plain UUID.
            Object plain = read(bytes, written, written, new GenericData());
            assertThat(textOf(read))
                    .as("%s reads %s", reader, writer)
                    .isIn(textOf(value), value instanceof BigDecimal ? null : textOf(plain));
            return 1;
        });
        if (seeds.areMany()) {
            assertThat(compatible).isGreaterThan(seeds.count() / 20);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bytes decimal 9 2     | bytes decimal 9 4           | decimal(9, 2) to decimal(9, 4)
            fixed decimal 9 2     | fixed decimal 12 2          | decimal(9, 2) to decimal(12, 2)
            bytes decimal 9 2     | string                      | decimal(9, 2) to plain string
            bytes                 | bytes decimal 9             | plain bytes to decimal(9, 0)
            long timestamp-millis | long timestamp-micros       | timestamp-millis to timestamp-micros
            long timestamp-millis | long local-timestamp-millis | timestamp-millis to local-timestamp-millis
            fixed uuid            | fixed duration              | uuid to duration
            """)
    void anotherMeaningIsRefusedInBothDirections(String earlier, String newer, String change) throws Exception {
        for (Direction direction : Direction.values()) {
            assertThat(problems(type(newer), type(earlier), direction))
                    .singleElement()
                    .extracting(Incompatibility::problem)
                    .isEqualTo("the new schema changes the logical type from " + change);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bytes decimal 9 | bytes decimal 9 0
            long            | long timestamp-millis
            int date        | int
            string          | string uuid
            long one-thing  | long another-thing
            """)
    void theSameMeaningPassesInBothDirections(String earlier, String newer) throws Exception {
        for (Direction direction : Direction.values()) {
            assertThat(problems(type(newer), type(earlier), direction)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'type':'long','logicalType':'date'}",
                "{'type':'int','logicalType':'timestamp-micros'}",
                "{'type':'long','logicalType':'time-millis'}"
            })
    void aLogicalTypeThatTheLibraryIgnoresMayBeCorrected(String earlier) throws Exception {
        assertThat(new Schema.Parser().parse(Avros.json(earlier)).getLogicalType())
                .isNull();
        assertThat(problems(type("long timestamp-millis"), earlier, Direction.BACKWARD))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'name':'cents'", "'name':'price','aliases':['cents']"})
    void twoFieldsMayNotReadTheSameOne(String first) throws Exception {
        String record = "{'type':'record','name':'R','fields':[%s]}";
        String field = "{%s,'type':'int','default':0}";
        String writer = record.formatted(field.formatted("'name':'cents'"));
        String reader =
                record.formatted(field.formatted(first) + "," + field.formatted("'name':'net','aliases':['cents']"));
        Schema written = new Schema.Parser().parse(Avros.json(writer));
        GenericRecord read = (GenericRecord)
                read(new byte[] {10}, written, new Schema.Parser().parse(Avros.json(reader)), new GenericData());

        assertThat(List.of(read.get(0), read.get(1))).containsExactly(0, 5);
        assertThat(problems(reader, writer, Direction.BACKWARD))
                .singleElement()
                .matches(Incompatibility::isMisreading)
                .extracting(Incompatibility::place)
                .isEqualTo("R.net");
        assertThat(problems(reader.replace(",'aliases':['cents']", ""), writer, Direction.BACKWARD))
                .isEmpty();
    }

    private static List<Incompatibility> problems(String newer, String earlier, Direction direction)
            throws InvalidSchemaException {
        return Avros.parse(newer).compareWith(Avros.parse(earlier), direction, Effort.ofRequest());
    }

    private static String pick(Random random) {
        List<String> types = random.nextInt(3) == 0 ? PLAIN : LOGICAL;
        return types.get(random.nextInt(types.size()));
    }

    /** @param words the type, and then perhaps its logical type, precision and scale */
    private static String type(String words) {
        List<String> forms = List.of("{'type':'%s'", ",'logicalType':'%s'", ",'precision':%s", ",'scale':%s");
        String[] parts = words.split(" ", -1);
        return String.join("", forms.subList(0, parts.length)).formatted((Object[]) parts)
                + (parts[0].equals("fixed") ? ",'name':'F','size':16}" : "}");
    }

    /** A union has each type once. */
    private static String union(String first, String second) {
        boolean isSameType = first.split("[,}]", 2)[0].equals(second.split("[,}]", 2)[0]);
        return "[" + first + "," + (isSameType ? "'null'" : second) + "]";
    }

    private static Object value(Schema type, Random random) {
        Instant instant = Instant.ofEpochSecond(random.nextInt(1, Integer.MAX_VALUE));
        LocalDateTime local = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
        return switch (type.getLogicalType().getName().replaceFirst("-(millis|micros|nanos)", "")) {
            case "date" -> local.toLocalDate();
            case "time" -> local.toLocalTime();
            case "timestamp" -> instant;
            case "local-timestamp" -> local;
            case "uuid" -> new UUID(random.nextLong(), random.nextLong());
            default -> BigDecimal.valueOf(random.nextInt(1, 1_000_000), (Integer) type.getObjectProp("scale", 0));
        };
    }

    private static String textOf(Object value) {
        return value instanceof ByteBuffer bytes
                ? StandardCharsets.UTF_8.decode(bytes).toString()
                : value.toString();
    }

    private static byte[] encoded(Schema type, Object value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new GenericDatumWriter<>(type, withConversions())
                .write(value, EncoderFactory.get().directBinaryEncoder(bytes, null));
        return bytes.toByteArray();
    }

    private static Object read(byte[] bytes, Schema writer, Schema reader, GenericData data) throws IOException {
        return new GenericDatumReader<>(writer, reader, data.setFastReaderEnabled(false))
                .read(null, DecoderFactory.get().binaryDecoder(bytes, null));
    }

    private static GenericData withConversions() {
        GenericData data = new GenericData();
        Stream.of(
                        new Conversions.DecimalConversion(),
                        new Conversions.BigDecimalConversion(),
                        new Conversions.UUIDConversion(),
                        new TimeConversions.DateConversion(),
                        new TimeConversions.TimeMillisConversion(),
                        new TimeConversions.TimeMicrosConversion(),
                        new TimeConversions.TimestampMillisConversion(),
                        new TimeConversions.TimestampMicrosConversion(),
                        new TimeConversions.TimestampNanosConversion(),
                        new TimeConversions.LocalTimestampMillisConversion(),
                        new TimeConversions.LocalTimestampMicrosConversion())
                .forEach(data::addLogicalTypeConversion);
        return data;
    }
}
