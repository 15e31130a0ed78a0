package io.ottla.tools.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.placement.Partitioner;
import io.ottla.registry.payload.Framed;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes a record as one line of JSON, which {@code RecordJson} reads. Call {@link #begin}, one method for the key, one
 * for the value, and {@link #end}.
 *
 * <pre>
 * {"topic":"orders","partition":0,"offset":7,"timestamp":1798369764000,"key":"a","valueBase64":"/w==","headers":[]}
 * </pre>
 */
public final class JsonLine {
    private static final JsonFactory GENERATORS = new JsonFactory();

    /** Each control character takes six bytes in a string. Bytes with more of them are binary data, and get Base64. */
    private static final int CONTROLS_MAX = 4 << 20;

    private final JsonGenerator json;

    /** @param out has the whole line after {@link #end} */
    public JsonLine(ByteText out) {
        json = GENERATORS.createGenerator(ObjectWriteContext.empty(), out);
    }

    public void begin(ConsumerRecord<?, ?> record) {
        json.writeStartObject().writeStringProperty("topic", record.topic());
        number("partition", record.partition());
        number("offset", record.offset());
        number("timestamp", record.timestamp());
    }

    public void number(String name, long value) {
        json.writeNumberProperty(name, value);
    }

    /** Writes null, or UTF-8 as a string, or else Base64 under a longer name. */
    public void bytes(String name, byte[] bytes) {
        if (bytes == null) {
            json.writeNullProperty(name);
        } else if (!hasTooManyControls(bytes) && ByteText.isUtf8(bytes)) {
            json.writeName(name).writeUTF8String(bytes, 0, bytes.length);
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
        json.writeBinaryProperty(name + "Base64", bytes);
    }

    void value(String name, Object value) {
        json.writeName(name).writeRawValue(CompactJson.of(value));
    }

    public void decoded(String name, Decoded decoded) {
        json.writeName(name).writeRawValue(decoded.json());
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
        json.writeObjectPropertyStart(name + "Original")
                .writeBinaryProperty("base64", bytes)
                .writeNumberProperty("checksum", Decoded.checksumOf(decoded.json()))
                .writeEndObject();
    }

    /** Lets a writer see if a key was edited, so that its partition no longer counts. */
    public static long checksumOfKey(byte[] key) {
        return Integer.toUnsignedLong(Partitioner.CRC32.hashOf(key));
    }

    public void end(Headers headers) {
        json.writeArrayPropertyStart("headers");
        for (Header header : headers) {
            byte[] key = header.key().getBytes(UTF_8);
            json.writeStartObject().writeName("key").writeUTF8String(key, 0, key.length);
            bytes("value", header.value());
            json.writeEndObject();
        }
        json.writeEndArray().writeEndObject().writeRaw('\n').close();
    }
}
