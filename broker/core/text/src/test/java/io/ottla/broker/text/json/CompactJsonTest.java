package io.ottla.broker.text.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompactJsonTest {

    @Test
    void writesWhatWasRead() throws Json.InvalidJsonException {
        String text = "{\"a\":[1,2.5,true,null,{}],\"b\":\"\\\"\\\\\\n\\u001F/<ü\\uD83D\\uDE00\"}";

        assertThat(CompactJson.of(Json.object(text))).isEqualTo(text);
    }

    @Test
    void theBytesAreMadeOnlyWithinTheirLimit() {
        List<String> value = List.of("aü€\n\uD83D\uDE00");
        byte[] expected = CompactJson.of(value).getBytes(StandardCharsets.UTF_8);

        assertThat(CompactJson.inUtf8(value, expected.length).orElseThrow()).isEqualTo(expected);
        assertThat(CompactJson.inUtf8(value, expected.length - 1)).isEmpty();
    }
}
