package io.ottla.broker.text.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.ottla.broker.text.json.Json.InvalidJsonException;
import io.ottla.broker.text.json.JsonSource.WrittenNumber;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the parts of a text keep their digits and escapes. */
class JsonSourceTest {
    private static final String JSON = " { \"a\" : 1.50 , \"b\" : [ 9007199254740993e0 , \"\\u003c ,\" ] } ";

    @Test
    void membersAreReturnedAsWritten() throws InvalidJsonException {
        assertThat(JsonSource.members(JSON))
                .isEqualTo(Map.of("a", "1.50", "b", "[ 9007199254740993e0 , \"\\u003c ,\" ]"));
    }

    @Test
    void compactingRemovesOnlyTheBlanksBetweenTokens() throws InvalidJsonException {
        assertThat(JsonSource.compact(JSON)).isEqualTo("{\"a\":1.50,\"b\":[9007199254740993e0,\"\\u003c ,\"]}");
    }

    @Test
    void eachNumberHasItsPlace() {
        assertThat(JsonSource.numbers(JSON))
                .containsExactly(
                        new WrittenNumber("/a", JSON.indexOf("1.50"), "1.50"),
                        new WrittenNumber("/b/0", JSON.indexOf("9007"), "9007199254740993e0"));
    }

    @Test
    void aNameMayHaveHalfOfASurrogatePair() throws InvalidJsonException {
        String value = "{\"\\ud83d\":7,\"\\\\ud83d\\uDE00\":\"\\ud83d\"}";
        String json = "{\"a\": " + value + "}";

        assertThat(JsonSource.members(json)).isEqualTo(Map.of("a", value));
        assertThat(JsonSource.compact(json)).isEqualTo(json.replace(" ", ""));
        assertThat(JsonSource.numbers(json)).extracting(WrittenNumber::start).containsExactly(json.indexOf('7'));
    }

    @Test
    void theMemberWithAnInvalidValueIsNamed() {
        assertThatExceptionOfType(InvalidJsonException.class)
                .isThrownBy(() -> JsonSource.members("{\"a\":1,\"b\":{\"c\":}}"))
                .satisfies(invalid -> assertThat(invalid.member()).contains("b"));
    }
}
