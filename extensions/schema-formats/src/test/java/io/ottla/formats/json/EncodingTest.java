package io.ottla.formats.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.UnencodableException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class EncodingTest {
    private static final String PRICES = "{'properties':{'prices':{'items':NUM}}}";

    @Test
    void aValueLosesItsBlanksAndKeepsItsDigits() throws Exception {
        assertThat(Schemas.parse(PRICES).fromJson("{ \"prices\": [1.50,\r\n 1e400], \"é\": 1 }"))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"prices\":[1.50,1e400],\"é\":1}");
    }

    @Test
    void aRefusalNamesTheField() {
        assertThatThrownBy(() -> Schemas.parse(PRICES).fromJson("{\"prices\":[1,true]}"))
                .isInstanceOf(UnencodableException.class)
                .hasMessageStartingWith("'prices[1]' has the type boolean");
    }
}
