package io.ottla.broker.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.Json.InvalidJsonException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which texts are numbers in JSON. */
class JsonTest {

    @Test
    void numbersHaveTheFormOfTheRfc() throws InvalidJsonException {
        assertThat(Json.object("{\"a\":0,\"b\":-10.50,\"c\":12e+3,\"d\":0.1E-1}"))
                .isEqualTo(Map.of("a", 0.0, "b", -10.5, "c", 12_000.0, "d", 0.01));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"+1", ".5", "01", "-01", "1.", "1.e3", "1e", "-", "--1", "1-1", "0x1", "1d", "NaN", "\u0661"})
    void otherNumbersAreRefused(String number) {
        assertThatThrownBy(() -> Json.object("{\"exp\":" + number + "}")).isInstanceOf(InvalidJsonException.class);
    }
}
