package io.ottla.tools.encode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that numbers get back the digits that jq 1.6 has rounded, while edits stay. */
class JsonNumbersTest {
    private static JsonNumbers.Restored restored(String original, String edited) {
        return new JsonNumbers(edited).restoredFrom(new JsonNumbers(original));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"a":1234567890123456789,"b":1}           | {"b":2,"a":1234567890123456800}           | {"b":2,"a":1234567890123456789}
            {"a":1234567890123456789}                 | {"moved":[1234567890123456800]}           | {"moved":[1234567890123456789]}
            {"a":1234567890123456789}                 | {"a":1234567890123456788}                 | {"a":1234567890123456788}
            {"a":1234567890123456789}                 | {"a":"1234567890123456800"}               | {"a":"1234567890123456800"}
            [1234567890123456789,1234567890123456791] | [1234567890123456800,1234567890123456800] | [1234567890123456789,1234567890123456791]
            -9007199254740993                         | -9007199254740992                         | -9007199254740993
            [12.50,0.123456789012345678901,1.0E10]    | [12.5,0.12345678901234568,10000000000]    | [12.50,0.123456789012345678901,1.0E10]
            {"a":1.0,"b":2}                           | {"a":3,"b":1}                             | {"a":3,"b":1}
            """)
    void aRoundedNumberGetsItsFormerText(String original, String edited, String expected) {
        assertThat(restored(original, edited).json()).isEqualTo(expected);
    }

    @Test
    void aNumberThatMayBeOneOfTwoIsRefused() {
        assertThatThrownBy(() -> restored("[1234567890123456789,1234567890123456791]", "[1234567890123456800]"))
                .hasMessageContaining("may be 1234567890123456789 or 1234567890123456791");
    }

    @Test
    void aNewNumberWithTheDigitsOfADoubleIsSuspect() {
        assertThat(restored("", "[1234567890123456800]").suspect()).isPresent();
        assertThat(restored("", "[1234567890123456789,1700000000000000000,0.30000000000000004]")
                        .suspect())
                .isEmpty();
    }
}
