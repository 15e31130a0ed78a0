package io.ottla.formats.protobuf;

import static io.ottla.formats.protobuf.Protos.parse;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.ottla.broker.text.json.Json;
import io.ottla.formats.protobuf.model.BuiltIns;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.format.UndecodableException;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Damaged texts, descriptors and payloads cause only the declared exceptions. */
class FuzzTest {
    private static final int TRIES = 20;
    private static final Pattern TOKEN = Pattern.compile("\\w+|\\s+|.");

    @Test
    @Seeded(200)
    void aDamagedTextIsRefusedOrPrintsAsItself(Seeds seeds) throws Exception {
        List<String> samples = List.of(
                Protos.resource("proto2.proto"), Protos.resource("proto3.proto"), Protos.resource("editions.proto"));
        long accepted = seeds.sum(seed -> {
            Random random = Protos.random(seed);
            String text = random.nextInt(4) == 0 ? RandomFile.text(random) : pick(samples, random);
            List<String> tokens =
                    TOKEN.matcher(text).results().map(match -> match.group()).toList();
            int count = 0;
            for (int round = 0; round < TRIES; round++) {
                count += tryOut(String.join("", damaged(tokens, random, () -> pick(tokens, random))), random);
            }
            return count;
        });
        assertThat(accepted > 0 || !seeds.areMany()).isTrue();
    }

    @Test
    @Seeded(200)
    void aDamagedDescriptorIsRefusedOrPrintsAsItself(Seeds seeds) throws Exception {
        List<String> samples = List.of(
                Protos.resource("proto2.base64"), Protos.resource("proto3.base64"), Protos.resource("editions.base64"));
        seeds.forEach(seed -> {
            Random random = Protos.random(seed);
            byte[] sample = Base64.getMimeDecoder().decode(pick(samples, random));
            for (int round = 0; round < TRIES; round++) {
                byte[] bytes = sample.clone();
                bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                tryOut(Base64.getEncoder().encodeToString(bytes), random);
                Message changed = changed(FileDescriptorProto.parseFrom(sample), random);
                String base64 = Protos.base64((FileDescriptorProto) changed);
                tryOut(base64, random);
                tryOut("import 'i'; message User { optional a.b.M m = 1; }", random, new Source.Import("i", base64));
            }
        });
    }

    @Test
    @Seeded(1_000)
    void aPayloadThatPassesIsReadByProtobufAndBecomesJson(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = Protos.random(seed);
            boolean isWellKnown = random.nextInt(3) == 0;
            ParsedSchema schema = parse(isWellKnown ? wellKnownFile() : RandomFile.text(random));
            FileDescriptorProto file = Protos.descriptor(schema);
            FileDescriptor[] imports = file.getDependencyList().stream()
                    .map(path -> BuiltIns.find(path).orElseThrow())
                    .toArray(FileDescriptor[]::new);
            Descriptor type =
                    FileDescriptor.buildFrom(file, imports).getMessageTypes().getFirst();
            for (int round = 0; round < TRIES; round++) {
                ByteString valid = randomMessage(type, random, 4);
                schema.check(framed(valid));
                Json.object(schema.toJson(framed(valid)));
                if (!isWellKnown) {
                    String json = schema.toJson(framed(valid));
                    byte[] again = schema.fromJson(json);
                    assertThat(schema.toJson(ByteBuffer.wrap(again))).isEqualTo(json);
                }
                List<ByteString> bytes = IntStream.range(0, valid.size())
                        .mapToObj(index -> valid.substring(index, index + 1))
                        .toList();
                Supplier<ByteString> anyByte = () -> ByteString.copyFrom(new byte[] {(byte) random.nextInt()});
                ByteString payload = ByteString.copyFrom(damaged(bytes, random, anyByte));
                if (passes(schema, framed(payload))) {
                    assertThat(DynamicMessage.parseFrom(type, payload).isInitialized())
                            .isTrue();
                    Json.object(schema.toJson(framed(payload)));
                }
            }
        });
    }

    /** Returns 1 if the text is accepted. */
    private static int tryOut(String text, Random random, Source.Import... imports) throws Exception {
        Strictness strictness = pick(List.of(Strictness.values()), random);
        ProtobufFormat format = new ProtobufFormat();
        ParsedSchema schema;
        try {
            schema = format.parse(new Source(text, List.of(imports)), strictness, Footprint.unlimited());
        } catch (InvalidSchemaException | TooLargeException refused) {
            return 0;
        }
        ParsedSchema again =
                format.parse(new Source(schema.text(), List.of(imports)), strictness, Footprint.unlimited());
        assertThat(again.text()).isEqualTo(schema.text());
        assertThat(again.normalizedText()).isEqualTo(schema.normalizedText());
        assertThat(again.compareWith(schema, Direction.FORWARD, Effort.ofRequest()))
                .isEmpty();
        Protos.descriptor(schema);
        return 1;
    }

    private static boolean passes(ParsedSchema schema, ByteBuffer payload) {
        try {
            schema.check(payload);
            return true;
        } catch (UndecodableException refused) {
            return false;
        }
    }

    private static <T> List<T> damaged(List<T> parts, Random random, Supplier<T> other) {
        List<T> damaged = new ArrayList<>(parts);
        for (int left = 1 + random.nextInt(2); left > 0 && !damaged.isEmpty(); left--) {
            int index = random.nextInt(damaged.size());
            switch (random.nextInt(3)) {
                case 0 -> damaged.remove(index);
                case 1 -> damaged.add(index, other.get());
                default -> damaged.set(index, other.get());
            }
        }
        return damaged;
    }

    /** Changes one field somewhere in a message, and keeps the bytes well-formed. */
    private static Message changed(Message message, Random random) {
        FieldDescriptor field = pick(message.getDescriptorForType().getFields(), random);
        List<FieldDescriptor> inner = message.getAllFields().keySet().stream()
                .filter(one -> one.isRepeated() && one.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                .toList();
        Message.Builder builder = message.toBuilder();
        if (!inner.isEmpty() && random.nextInt(5) > 0) {
            FieldDescriptor list = pick(inner, random);
            int index = random.nextInt(message.getRepeatedFieldCount(list));
            return builder.setRepeatedField(
                            list, index, changed((Message) message.getRepeatedField(list, index), random))
                    .buildPartial();
        }
        Object value = switch (field.getJavaType()) {
            case INT -> pick(List.of(-1, 0, 1, 2, 100, Integer.MAX_VALUE), random);
            case BOOLEAN -> random.nextBoolean();
            case STRING -> pick(List.of("", "a", "M", ".a.b.M", ".a.b.E", "key", "proto3", "1", "option"), random);
            case ENUM -> pick(field.getEnumType().getValues(), random);
            case MESSAGE -> changed(builder.newBuilderForField(field).buildPartial(), random);
            case LONG, FLOAT, DOUBLE, BYTE_STRING -> field.getDefaultValue();
        };
        if (random.nextInt(4) == 0) {
            return builder.clearField(field).buildPartial();
        }
        return (field.isRepeated() ? builder.addRepeatedField(field, value) : builder.setField(field, value))
                .buildPartial();
    }

    /** Writes fields in any order and any number of times. */
    private static ByteString randomMessage(Descriptor type, Random random, int depth) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 64);
        for (int left = depth == 0 || type.getFields().isEmpty() ? 0 : random.nextInt(5); left > 0; left--) {
            FieldDescriptor field = pick(type.getFields(), random);
            int wireType = field.getLiteType().getWireType();
            long bits = random.nextLong() >> random.nextInt(Long.SIZE);
            out.writeTag(field.getNumber(), wireType);
            switch (wireType) {
                case WireFormat.WIRETYPE_VARINT -> out.writeInt64NoTag(bits);
                case WireFormat.WIRETYPE_FIXED32 -> out.writeFixed32NoTag((int) bits);
                case WireFormat.WIRETYPE_FIXED64 -> out.writeFixed64NoTag(bits);
                case WireFormat.WIRETYPE_START_GROUP -> {
                    out.writeRawBytes(randomMessage(field.getMessageType(), random, depth - 1));
                    out.writeTag(field.getNumber(), WireFormat.WIRETYPE_END_GROUP);
                }
                default ->
                    out.writeBytesNoTag(
                            field.getType() == FieldDescriptor.Type.MESSAGE
                                    ? randomMessage(field.getMessageType(), random, depth - 1)
                                    : ByteString.copyFromUtf8(
                                            pick(List.of("", "/A", "/google.protobuf.Value", "é€😀\"\0"), random)));
            }
        }
        out.flush();
        return bytes.toByteString();
    }

    private static String wellKnownFile() {
        return Protos.PROTO3 + """
                package google.protobuf;
                import "google/protobuf/any.proto"; import "google/protobuf/duration.proto";
                import "google/protobuf/field_mask.proto"; import "google/protobuf/struct.proto";
                import "google/protobuf/timestamp.proto"; import "google/protobuf/wrappers.proto";
                message A { Any a = 1; Duration b = 2; FieldMask c = 3; Value d = 4; Timestamp e = 5; FloatValue f = 6; }
                """;
    }

    private static ByteBuffer framed(ByteString message) {
        return ByteString.fromHex("00").concat(message).asReadOnlyByteBuffer();
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
