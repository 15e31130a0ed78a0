package io.ottla.broker.text.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that values of all kinds become valid JSON, which is safe inside a web page. */
class JsonObjectTest {
    @Test
    void fieldsKeepTheirOrderAndTypes() {
        JsonObject json = new JsonObject()
                .put("count", 3)
                .put("rate", 0.12345)
                .put("whole", 7.0)
                .put("on", true)
                .put("missing", (String) null)
                .put("inner", new JsonObject().put("name", "a"))
                .putNumbers("ids", List.of(1, 2))
                .put("rows", List.of("x", "y"), row -> new JsonObject().put("row", row));

        assertThat(json)
                .hasToString("{\"count\":3,\"rate\":0.123,\"whole\":7,\"on\":true,\"missing\":null,"
                        + "\"inner\":{\"name\":\"a\"},\"ids\":[1,2],\"rows\":[{\"row\":\"x\"},{\"row\":\"y\"}]}");
    }

    @Test
    void textThatWouldEndTheStringOrTheScriptIsEscaped() {
        assertThat(new JsonObject().put("</script>", "\"\\\n\u0000\u007f\u2028\ud83d"))
                .hasToString("{\"\\u003c/script\\u003e\":\"\\\"\\\\\\u000a\\u0000\\u007f\\u2028\\ud83d\"}");
    }

    @Test
    void infinityAndNaNBecomeNull() {
        assertThat(new JsonObject().put("a", Double.NaN).put("b", Double.POSITIVE_INFINITY))
                .hasToString("{\"a\":null,\"b\":null}");
    }
}
