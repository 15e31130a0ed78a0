package io.ottla.formats.protobuf;

import static io.ottla.formats.protobuf.Protos.PROTO3;
import static io.ottla.formats.protobuf.Protos.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.TooLargeException;
import java.nio.ByteBuffer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A small input cannot cause deep recursion or much work. */
class LimitsTest {
    private static final int LEVELS = Limits.NESTING_MAX;

    @Test
    void theDeepestSchemaSurvivesItsDescriptor() throws Exception {
        ParsedSchema schema = parse(
                PROTO3 + "message A {".repeat(LEVELS) + "map<bool, A> m = 1 [deprecated = true];" + "}".repeat(LEVELS));

        assertThat(parse(Protos.serialized(schema)).text()).isEqualTo(schema.text());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ;               | message A {
            message A {     | optional group G = 1 {
            option (a) =    | { a:
            option (a) = {  | a [<
            """)
    void aDeeperTextIsRefused(String start, String level) {
        assertTooLarge(() -> parse(start + level.repeat(LEVELS + 1)), "100 levels");
    }

    @Test
    void thePartsOfAnOptionsNameCountAsLevels() {
        assertTooLarge(() -> parse("option (a)" + ".b".repeat(LEVELS + 1) + " = 1;"), "100 levels");
    }

    @ParameterizedTest
    @ValueSource(ints = {LEVELS + 1, 2 * LEVELS})
    void aDeeperDescriptorIsRefused(int levels) {
        DescriptorProto message = DescriptorProto.newBuilder().setName("A").build();
        for (int level = 1; level < levels; level++) {
            message = DescriptorProto.newBuilder()
                    .setName("A")
                    .addNestedType(message)
                    .build();
        }
        String base64 = Protos.base64(
                FileDescriptorProto.newBuilder().addMessageType(message).build());

        assertTooLarge(() -> parse(base64), "100 levels");
    }

    @Test
    void aLongChainOfImportsIsRefused() {
        Source.Import[] chain = IntStream.rangeClosed(0, LEVELS)
                .mapToObj(index -> new Source.Import("f" + index, "import 'f" + (index + 1) + "';"))
                .toArray(Source.Import[]::new);

        assertTooLarge(() -> parse("import 'f0';", chain), "chain of more than 100");
    }

    @Test
    void longNamesAreRefused() {
        String longPackage = "package " + "p.".repeat(490) + "p;";
        String fields = IntStream.range(1, 1_000)
                .mapToObj(number -> "A f" + number + " = " + number + ";")
                .collect(Collectors.joining());

        assertTooLarge(() -> parse("message " + "A".repeat(1_001) + " {}"), "1000 characters");
        assertTooLarge(() -> parse(longPackage + "message " + "A".repeat(100) + " {}"), "1000 characters");
        assertTooLarge(() -> parse(PROTO3 + longPackage + "message A {" + fields + "}"), "Use shorter names");
    }

    @Test
    void aSchemaThatGrowsPastTheLimitWhenItIsPrintedIsRefused() {
        String enumeration = PROTO3 + "import 'google/protobuf/descriptor.proto'; enum E { " + "Z".repeat(900)
                + " = 0; } extend google.protobuf.FileOptions { repeated E e = 1000; } option (e) = [0";

        assertTooLarge(() -> parse(enumeration + ",0".repeat(2_000) + "];"), "when it is printed");
        assertTooLarge(() -> parse(enumeration + ",0".repeat(5_000) + "];"), "options have more");
    }

    @Test
    void aComparisonEndsWithItsEffort() throws Exception {
        String text = PROTO3 + "message A { bool a = 1; bool b = 2; bool c = 3; }";

        assertTooLarge(() -> parse(text).compareWith(parse(text), Direction.BACKWARD, new Effort(5)), "steps");
    }

    @Test
    void aRecordMayHaveAsManyLevelsAsASchema() throws Exception {
        ParsedSchema schema = parse("message A { optional group G = 1 { optional A a = 1; } }");
        String unknownGroups = "13".repeat(LEVELS - 1) + "14".repeat(LEVELS - 1);

        schema.check(Protos.hex("00" + unknownGroups));
        assertThatThrownBy(() -> schema.check(Protos.hex("00 13" + unknownGroups + "14")))
                .hasMessage("it has more than 100 levels");

        ParsedSchema chain = parse(PROTO3 + "message A { A a = 1; }");
        assertThat(chain.toJson(nested(LEVELS))).endsWith("{" + "}".repeat(LEVELS));
        assertThatThrownBy(() -> chain.toJson(nested(LEVELS + 1))).hasMessage("it has more than 100 levels");
    }

    @Test
    void aRecordWhoseJsonIsTooLongIsValidButIsNotDecoded() throws Exception {
        ParsedSchema schema = parse(PROTO3 + "message A { repeated E e = 1; } enum E { " + "Z".repeat(900) + " = 0; }");
        ByteBuffer payload = Protos.hex("00" + "0800".repeat(20_000));

        schema.check(payload);
        assertThatThrownBy(() -> schema.toJson(payload)).hasMessageContaining("characters as JSON");
    }

    private static ByteBuffer nested(int levels) {
        ByteString bytes = ByteString.EMPTY;
        for (int level = 1; level < levels; level++) {
            bytes = BytesValue.of(bytes).toByteString();
            bytes = bytes.isEmpty() ? ByteString.fromHex("0a00") : bytes;
        }
        return ByteString.fromHex("00").concat(bytes).asReadOnlyByteBuffer();
    }

    private static void assertTooLarge(ThrowingCallable call, String limit) {
        assertThatThrownBy(call).isInstanceOf(TooLargeException.class).hasMessageContaining(limit);
    }
}
