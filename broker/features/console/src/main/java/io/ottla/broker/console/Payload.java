package io.ottla.broker.console;

import io.ottla.broker.text.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Puts the bytes of keys, values and headers into JSON: as text if they are UTF-8, and otherwise in base64. */
final class Payload {
    private Payload() {}

    /**
     * Adds an object that describes {@code bytes}, or JSON's null for null. For example, {@code hello} becomes
     * {@code {"bytes":5,"text":"hel","cut":true}} if {@code bytesMax} is 3. Bytes that are not UTF-8 have the field
     * {@code base64} instead of {@code text}.
     */
    static void put(JsonObject json, String name, ByteBuffer bytes, int bytesMax) {
        if (bytes == null) {
            json.putNull(name);
            return;
        }
        json.put(name, describe(bytes, bytesMax));
    }

    static JsonObject describe(ByteBuffer bytes, int bytesMax) {
        int size = bytes.remaining();
        ByteBuffer shown = bytes.slice(bytes.position(), Math.min(size, bytesMax));
        JsonObject described = new JsonObject().put("bytes", size);
        String text = textOf(shown, shown.remaining() == size);
        if (text == null) {
            byte[] copy = new byte[shown.remaining()];
            shown.get(0, copy);
            described.put("base64", Base64.getEncoder().encodeToString(copy));
        } else {
            described.put("text", text);
        }
        if (shown.remaining() < size) {
            described.put("cut", true);
        }
        return described;
    }

    /**
     * The bytes as text; null if they are not UTF-8.
     *
     * @param isComplete false if the last character may be cut off
     */
    static String textOf(ByteBuffer bytes, boolean isComplete) {
        CharsetDecoder decoder = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        CharBuffer text = CharBuffer.allocate(bytes.remaining());
        CoderResult result = decoder.decode(bytes.duplicate(), text, isComplete);
        return result.isError() ? null : text.flip().toString();
    }
}
