package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests how the bytes of keys and values are shown: as text, or in base64. */
class PayloadTest {
    private static String shown(byte[] bytes, int bytesMax) {
        JsonObject json = new JsonObject();
        Payload.put(json, "value", bytes == null ? null : ByteBuffer.wrap(bytes), bytesMax);
        return json.toString();
    }

    @Test
    void nullIsNotTheSameAsAnEmptyText() {
        assertThat(shown(null, 10)).isEqualTo("{\"value\":null}");
        assertThat(shown(new byte[0], 10)).isEqualTo("{\"value\":{\"bytes\":0,\"text\":\"\"}}");
    }

    @Test
    void bytesThatAreNoTextAreInBase64() {
        assertThat(shown(new byte[] {(byte) 0xFF, 0}, 10)).isEqualTo("{\"value\":{\"bytes\":2,\"base64\":\"/wA=\"}}");
    }

    @Test
    void aTextThatIsCutWithinACharacterStaysText() {
        byte[] text = "ab\u20ac".getBytes(StandardCharsets.UTF_8);

        assertThat(shown(text, 4)).isEqualTo("{\"value\":{\"bytes\":5,\"text\":\"ab\",\"cut\":true}}");
        assertThat(shown(text, 5)).isEqualTo("{\"value\":{\"bytes\":5,\"text\":\"ab\\u20ac\"}}");
    }

    @Test
    void aTextWithoutItsLastByteIsNoText() {
        assertThat(shown(new byte[] {'a', (byte) 0xE2, (byte) 0x82}, 10)).contains("base64");
    }
}
