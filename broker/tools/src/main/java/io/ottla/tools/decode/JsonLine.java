package io.ottla.tools.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.placement.Partitioner;
import io.ottla.schemas.payload.Framed;
import io.ottla.storage.json.CompactJson;
import java.util.Base64;
import java.util.HexFormat;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/**
 * Writes a record as one line of JSON, which {@code RecordJson} reads. Call {@link #begin}, one method for the key, one
 * for the value, and {@link #end}.
 *
 * <pre>
 * {"topic":"orders","partition":0,"offset":7,"timestamp":1798369764000,"key":"a","valueBase64":"/w==","headers":[]}
 * </pre>
 */
public final class JsonLine {
    private static final String WITH_SHORT_ESCAPE = "\"\\\b\f\n\r\t";
    private static final String SHORT_ESCAPES = "\"\\bfnrt";

    /** Each control character takes six bytes in a string. Bytes with more of them are binary data, and get Base64. */
    private static final int CONTROLS_MAX = 4 << 20;

    private final ByteText out;

    public JsonLine(ByteText out) {
        this.out = out;
    }

    public void begin(ConsumerRecord<?, ?> record) {
        out.add("{\"topic\":");
        quote(record.topic().getBytes(UTF_8));
        number("partition", record.partition());
        number("offset", record.offset());
        number("timestamp", record.timestamp());
    }

    public void number(String name, long value) {
        field(name).add(Long.toString(value));
    }

    /** Writes null, or UTF-8 as a string, or else Base64 under a longer name. */
    public void bytes(String name, byte[] bytes) {
        if (bytes == null) {
            field(name).add("null");
        } else if (!hasTooManyControls(bytes) && ByteText.isUtf8(bytes)) {
            field(name);
            quote(bytes);
        } else {
            base64(name, bytes);
        }
    }

    private static boolean hasTooManyControls(byte[] bytes) {
        int controls = 0;
        for (int at = 0; bytes.length > CONTROLS_MAX && at < bytes.length; at++) {
            controls += bytes[at] >= 0 && bytes[at] < ' ' ? 1 : 0;
        }
        return controls > CONTROLS_MAX;
    }

    void base64(String name, byte[] bytes) {
        field(name + "Base64").add('"').add(Base64.getEncoder().encode(bytes)).add('"');
    }

    void value(String name, Object value) {
        field(name).add(CompactJson.of(value));
    }

    public void decoded(String name, Decoded decoded) {
        field(name).add(decoded.json());
        switch (decoded.pointer()) {
            case Framed.Id id -> number(name + "SchemaId", id.id());
            case Framed.Guid guid -> value(name + "SchemaGuid", guid.guid());
        }
        if (!decoded.types().isEmpty()) {
            value(name + "Types", decoded.types());
        }
    }

    /** Adds the bytes of a decoded part. The checksum lets a writer see if the JSON was edited since. */
    public void original(String name, byte[] bytes, Decoded decoded) {
        field(name + "Original")
                .add("{\"base64\":\"")
                .add(Base64.getEncoder().encode(bytes))
                .add('"');
        number("checksum", Decoded.checksumOf(decoded.json()));
        out.add('}');
    }

    /** Lets a writer see if a key was edited, so that its partition no longer counts. */
    public static long checksumOfKey(byte[] key) {
        return Integer.toUnsignedLong(Partitioner.CRC32.hashOf(key));
    }

    public void end(Headers headers) {
        field("headers").add('[');
        String start = "{\"key\":";
        for (Header header : headers) {
            out.add(start);
            quote(header.key().getBytes(UTF_8));
            bytes("value", header.value());
            out.add('}');
            start = ",{\"key\":";
        }
        out.add("]}\n");
    }

    private ByteText field(String name) {
        return out.add(',').add('"').add(name).add('"').add(':');
    }

    private void quote(byte[] utf8) {
        out.add('"');
        int from = 0;
        for (int at = 0; at < utf8.length; at++) {
            byte letter = utf8[at];
            if ((letter >= 0 && letter < ' ') || letter == '"' || letter == '\\') {
                out.add(utf8, from, at).add('\\');
                int escape = WITH_SHORT_ESCAPE.indexOf(letter);
                if (escape >= 0) {
                    out.add(SHORT_ESCAPES.charAt(escape));
                } else {
                    out.add("u00").add(HexFormat.of().withUpperCase().toHexDigits(letter));
                }
                from = at + 1;
            }
        }
        out.add(utf8, from, utf8.length).add('"');
    }
}
