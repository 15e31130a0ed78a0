package io.ottla.storage.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CompactJsonTest {

    @Test
    void writesWhatWasRead() throws Json.InvalidJsonException {
        String text = "{\"a\":[1,2.5,true,null,{}],\"b\":\"\\\"\\\\\\n\\u001F/<ü\\uD83D\\uDE00\"}";

        assertThat(CompactJson.of(Json.object(text))).isEqualTo(text);
    }
}
