package io.ottla.broker.console.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the headers of a record from a query, byte for byte. Each header has a parameter, in one of two forms:
 *
 * <ul>
 *   <li>{@code header=NAME:VALUE}. The name ends at the first colon
 *   <li>{@code escapedHeader=NAME:VALUE}, with both parts percent-encoded once more, so that the name may have a colon.
 *       A name alone has the value null
 * </ul>
 */
public final class HeaderParameters {
    private static final String PLAIN = "header";
    private static final String ESCAPED = "escapedHeader";

    private HeaderParameters() {}

    public static List<RecordHeader> in(Query query) throws Refusal {
        if (query.has(PLAIN) && query.has(ESCAPED)) {
            throw Refusal.wrong("use " + PLAIN + " or " + ESCAPED + ", not both: their order would be lost");
        }
        List<RecordHeader> headers = new ArrayList<>();
        for (byte[] parameter : query.all(PLAIN)) {
            String[] parts = split(parameter);
            if (parts.length == 1) {
                throw Refusal.wrong("header must be a name and a value, such as source:console");
            }
            headers.add(header(parts[0].getBytes(ISO_8859_1), parts[1].getBytes(ISO_8859_1)));
        }
        for (byte[] parameter : query.all(ESCAPED)) {
            String[] parts = split(parameter);
            headers.add(header(Query.decode(parts[0]), parts.length == 1 ? null : Query.decode(parts[1])));
        }
        return headers;
    }

    /** Splits at the first colon. Each character of the parts stands for a byte. */
    private static String[] split(byte[] parameter) {
        return new String(parameter, ISO_8859_1).split(":", 2);
    }

    private static RecordHeader header(byte[] name, byte[] value) throws Refusal {
        try {
            String key = UTF_8.newDecoder().decode(ByteBuffer.wrap(name)).toString();
            return new RecordHeader(key, value == null ? null : ByteBuffer.wrap(value));
        } catch (CharacterCodingException e) {
            throw Refusal.wrong("the name of a header must be UTF-8");
        }
    }
}
