package io.ottla.broker.text.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.json.Json.InvalidJsonException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which numbers and names are read. */
class JsonTest {

    @Test
    void numbersHaveTheFormOfTheRfc() throws InvalidJsonException {
        assertThat(Json.object("{\"a\":0,\"b\":-10.50,\"c\":12e+3,\"d\":0.1E-1}"))
                .isEqualTo(Map.of("a", 0L, "b", -10.5, "c", 12_000.0, "d", 0.01));
    }

    @Test
    void integersAreExactAsFarAsALongGoes() throws InvalidJsonException {
        assertThat(Json.object("{\"a\":9223372036854775807,\"b\":9223372036854775808}"))
                .isEqualTo(Map.of("a", Long.MAX_VALUE, "b", 0x1p63));
    }

    @Test
    void aNameMayHaveHalfOfASurrogatePair() throws InvalidJsonException {
        Map<String, Object> stored = Map.of("\uD800 \\uD800", "\uD83D\uDE00");

        assertThat(Json.object(CompactJson.of(stored))).isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"+1", ".5", "01", "-01", "1.", "1.e3", "1e", "-", "--1", "1-1", "0x1", "1d", "NaN", "\u0661"})
    void otherNumbersAreRefused(String number) {
        assertThatThrownBy(() -> Json.object("{\"exp\":" + number + "}")).isInstanceOf(InvalidJsonException.class);
    }
}
