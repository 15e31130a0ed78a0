package io.ottla.formats.protobuf;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Each compatible version reads the values that were written, also those that were left out. */
@Guarantee("schema-compatibility")
class MeaningTest {
    private static final List<List<String>> ALIKE = List.of(
            List.of("int32", "int64", "uint32", "uint64", "bool", "sint32", "sint64"),
            List.of("fixed32", "sfixed32", "fixed64", "sfixed64"),
            List.of("string", "bytes"));

    @Test
    @Seeded(4_000)
    void theLibraryReadsTheValuesThatItWrote(Seeds seeds) {
        long compatible = seeds.sum(seed -> {
            Random random = Protos.random(seed);
            List<String> types = ALIKE.get(random.nextInt(ALIKE.size()));
            ParsedSchema writer = Protos.parse(file(types, random));
            ParsedSchema reader = Protos.parse(file(types, random));
            if (!reader.compareWith(writer, Direction.BACKWARD, Effort.ofRequest())
                    .isEmpty()) {
                return 0;
            }
            Descriptor written = typeOf(writer);
            Descriptor read = typeOf(reader);
            for (int round = 0; round < 20; round++) {
                DynamicMessage record = record(written, random);
                List<String> found = valuesOf(DynamicMessage.parseFrom(read, record.toByteString()));

                // A list has no default, so it is empty where a single value was left out.
                if (!found.isEmpty() || record.getSerializedSize() > 0) {
                    assertThat(found)
                            .as("%s reads %s", reader.text(), writer.text())
                            .isEqualTo(valuesOf(record));
                }
            }
            return 1;
        });
        if (seeds.areMany()) {
            assertThat(compatible).isGreaterThan(seeds.count() / 20);
        }
    }

    private static String file(List<String> types, Random random) {
        String type = types.get(random.nextInt(types.size()));
        String five = types.contains("bytes") ? "'5'" : type.equals("bool") ? "true" : "5";
        List<String> forms = List.of(
                "3 message A { TYPE a = 1; }",
                "3 message A { optional TYPE a = 1; }",
                "3 message A { repeated TYPE a = 1; }",
                "2 message A { optional TYPE a = 1; }",
                "2 message A { optional TYPE a = 1 [default = " + five + "]; }",
                "2 message A { repeated TYPE a = 1; }");
        return Protos.withSyntax(forms.get(random.nextInt(forms.size())).replace("TYPE", type));
    }

    private static Descriptor typeOf(ParsedSchema schema) throws Exception {
        return FileDescriptor.buildFrom(Protos.descriptor(schema), new FileDescriptor[0])
                .findMessageTypeByName("A");
    }

    private static DynamicMessage record(Descriptor type, Random random) {
        DynamicMessage.Builder record = DynamicMessage.newBuilder(type);
        FieldDescriptor field = type.findFieldByNumber(1);
        for (int count = random.nextInt(3); count > 0; count--) {
            Object value = switch (field.getJavaType()) {
                case INT -> random.nextInt();
                case LONG -> random.nextLong();
                case BOOLEAN -> random.nextBoolean();
                case STRING -> "\u00e9" + random.nextInt();
                default -> ByteString.copyFrom(new byte[] {(byte) random.nextInt()});
            };
            if (field.isRepeated()) {
                record.addRepeatedField(field, value);
            } else {
                record.setField(field, value);
            }
        }
        return record.build();
    }

    private static List<String> valuesOf(DynamicMessage record) {
        FieldDescriptor field = record.getDescriptorForType().findFieldByNumber(1);
        Object value = record.getField(field);
        List<?> values = value instanceof List<?> list ? list : List.of(value);
        return values.stream()
                .map(one -> switch (one) {
                    case Number number -> Literals.integer(field.getType(), number.longValue());
                    case Boolean isTrue -> isTrue ? "1" : "0";
                    case ByteString bytes -> Literals.quotedBytes(bytes);
                    default -> Literals.quotedBytes(ByteString.copyFromUtf8((String) one));
                })
                .toList();
    }
}
