package io.ottla.formats.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Java's clients count the messages of a text, and Python's those of a descriptor, which has one for each map. */
class MapEntriesTest {
    private static final String MESSAGES = "message B { int32 b = 1; } message C { string c = 1; } }";
    private static final String WITH_MAP = "syntax = 'proto3'; package p; message A { map<string, B> m = 1; ";
    private static final String WITH_ENTRY = "syntax = 'proto3'; package p; message A { repeated .p.A.MEntry m = 1;"
            + " message MEntry { option map_entry = true; string key = 1; .p.A.B value = 2; } ";

    private final RealRegistry registry = new RealRegistry("PROTOBUF");

    @Test
    void anEntryThatWasSentKeepsItsPlaceBeforeOtherMessages() throws Exception {
        String stored = (String) registry.register(WITH_ENTRY + MESSAGES).get("schema");

        assertThat(stored).containsSubsequence("message MEntry", "map_entry = true", "message B", "message C");
        for (String sent : new String[] {stored, WITH_ENTRY + MESSAGES, WITH_MAP + MESSAGES}) {
            assertThat(registry.lookUp("", sent)).isEqualTo("1");
        }
        assertThat(registry.lookUp("", registry.parsed(1).textIn("serialized").orElseThrow()))
                .isEqualTo("1");
    }

    @Test
    void anEntryThatMovesNoMessageIsStoredAsAMap() throws Exception {
        String sent = WITH_ENTRY.replace(".p.A.B", "bool") + "}";

        assertThat((String) registry.register(sent).get("schema")).contains("map<string, bool> m = 1;");
    }

    @Test
    void aMapStaysAMap() throws Exception {
        assertThat((String) registry.register(WITH_MAP + MESSAGES).get("schema"))
                .doesNotContain("MEntry");
        assertThat(registry.lookUp("", WITH_ENTRY + MESSAGES)).isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0400000807   | {"b":7}
            0400020807   | {"b":7}
            0400020a0178 | {"c":"x"}
            0400040a0178 | {"c":"x"}
            """)
    void aRecordDecodesWithEitherCount(String bytes, String json) throws Exception {
        registry.register(WITH_MAP + MESSAGES);
        ParsedSchema schema = registry.parsed(1);

        schema.check(hex(bytes));
        assertThat(schema.toJson(hex(bytes))).isEqualTo(json);
    }

    @Test
    void aRecordThatFitsBothCountsIsInDoubtUntilTheMapsComeLast() throws Exception {
        String messages = "message Deposit { int32 cents = 1; } message Withdrawal { int32 cents = 1; } ";
        String map = "map<string, string> m = 1; ";
        registry.register("syntax = 'proto3'; message A { " + map + messages + "}");

        assertThat(registry.parsed(1).doubtAbout(hex("0400020807")))
                .hasValue(
                        "It is shown as A.Withdrawal, but may be A.Deposit, since serializers differ in how they count the messages that follow a map.");
        assertThat(registry.parsed(1).doubtAbout(hex("0400040807"))).isEmpty();
        assertThat(registry.parsed(1).doubtAbout(hex("00"))).isEmpty();

        assertThat(registry.verdictOn("syntax = 'proto3'; message A { " + messages + map + "bool more = 2; }"))
                .isEqualTo("id 2");
        assertThat(registry.parsed(2).doubtAbout(hex("0400000807"))).isEmpty();
        assertThat(registry.parsed(2).doubtAbout(hex("0400020807"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, p.A.B, 040000", "false, p.A.C, 040002", "true, p.A.B, 040002", "true, p.A.C, 040004"})
    void anIndexCountsTheMessagesOfTheServedText(boolean hasEntry, String message, String indexes) throws Exception {
        registry.register((hasEntry ? WITH_ENTRY : WITH_MAP) + MESSAGES);
        ParsedSchema schema = registry.parsed(1);

        assertThat(schema.fromJson("{}", Map.of(ParsedSchema.WHOLE, message)))
                .asHexString()
                .isEqualTo(indexes);
        assertThat(schema.messageOf(hex(indexes))).hasValue(message);
        assertThat(schema.write("{}", Map.of(ParsedSchema.WHOLE, message), JsonForm.PLAIN)
                        .doubt()
                        .orElseThrow())
                .startsWith(message + " follows a map");
        assertThat(schema.write("{}", Map.of(), JsonForm.PLAIN).doubt()).isEmpty();
    }

    @Test
    void theCountWhoseMessageKnowsAllFieldsIsShown() throws Exception {
        registry.register(WITH_MAP + MESSAGES.replace("c = 1", "c = 2"));

        assertThat(registry.parsed(1).messageOf(hex("0400020807"))).hasValue("p.A.B");
        assertThat(registry.parsed(1).messageOf(hex("040002120178"))).hasValue("p.A.C");
    }

    @Test
    void aRecordThatFitsOneCountIsNotInDoubt() throws Exception {
        registry.register(WITH_MAP + MESSAGES);

        assertThat(registry.parsed(1).doubtAbout(hex("0400020807"))).isEmpty();
    }

    @Test
    void aRecordThatFitsNeitherCountIsRefused() throws Exception {
        registry.register(WITH_MAP + MESSAGES);

        assertThatThrownBy(() -> registry.parsed(1).check(hex("0400020d00000000")))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining("p.A.C.c");
    }

    private static ByteBuffer hex(String digits) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(digits));
    }
}
