package io.ottla.tools.decode;

import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.registry.Part;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/**
 * A key or a value, decoded by its schema.
 *
 * @param types as {@link ParsedSchema#typesIn} returns them
 * @param doubt why the JSON may differ from the writer's value
 */
public record Decoded(String json, Framed.Pointer pointer, Map<String, String> types, Optional<String> doubt) {
    /** Empty if the bytes are null, or name no schema. */
    public static Optional<Framed> framed(Part part, byte[] bytes, Headers headers) {
        if (bytes == null) {
            return Optional.empty();
        }
        Header header = headers.lastHeader(part.header());
        return Framed.of(
                ByteBuffer.wrap(bytes),
                header == null || header.value() == null ? null : ByteBuffer.wrap(header.value()));
    }

    public static Decoded of(Framed framed, ParsedSchema schema) throws UndecodableException {
        return new Decoded(
                schema.toJson(framed.payload()),
                framed.pointer(),
                schema.typesIn(framed.payload()),
                schema.doubtAbout(framed.payload()));
    }

    /** The message of Protobuf that it is. Empty for a file's first. */
    public Optional<String> message() {
        return Optional.ofNullable(types.get(ParsedSchema.WHOLE));
    }

    /** Names a key or value in a warning. */
    public static String placeOf(ConsumerRecord<?, ?> record, Part part) {
        return "the " + part.field() + " at offset " + record.offset() + " of " + record.topic() + "-"
                + record.partition();
    }

    /**
     * Returns a checksum of JSON that ignores blanks and the way of escaping, which tools such as jq change. It is
     * FNV-1a with 32 bits, over UTF-16 code units. The console's {@code sharing.js} computes the same.
     */
    public static long checksumOf(String json) {
        int hash = 0x811C9DC5;
        boolean isInString = false;
        int at = 0;
        while (at < json.length()) {
            char letter = json.charAt(at++);
            isInString ^= letter == '"';
            if (letter == '\\' && at < json.length()) {
                letter = json.charAt(at++);
                int shortEscape = "bfnrt".indexOf(letter);
                if (shortEscape >= 0) {
                    letter = "\b\f\n\r\t".charAt(shortEscape);
                } else if (letter == 'u' && hasHexDigits(json, at)) {
                    letter = (char) HexFormat.fromHexDigits(json, at, at + 4);
                    at += 4;
                }
            }
            if (isInString || letter > ' ') {
                hash = (hash ^ letter) * 0x01000193;
            }
        }
        return Integer.toUnsignedLong(hash);
    }

    private static boolean hasHexDigits(String json, int at) {
        return at + 4 <= json.length() && json.substring(at, at + 4).chars().allMatch(HexFormat::isHexDigit);
    }
}
