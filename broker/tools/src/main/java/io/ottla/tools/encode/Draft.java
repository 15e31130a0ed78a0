package io.ottla.tools.encode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.schemas.payload.Framed;
import io.ottla.tools.command.FailedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.header.Header;

/** A record of the input, before it is encoded. */
public record Draft(
        Content key, Content value, List<Header> headers, Optional<Place> place, Optional<Long> timestampMs) {
    /** A key or a value. */
    public sealed interface Content {}

    /** Is sent as it is. */
    public record Bytes(byte[] bytes) implements Content {
        public static final Bytes NULL = new Bytes(null);

        /** Refuses half a surrogate pair, which JSON can have as an escape, and which would become a question mark. */
        public static Bytes of(String text) {
            byte[] bytes = text.getBytes(UTF_8);
            if (!new String(bytes, UTF_8).equals(text)) {
                throw new FailedException("a string has half of a surrogate pair, which UTF-8 cannot hold");
            }
            return new Bytes(bytes);
        }
    }

    /**
     * Is encoded if it has a schema.
     *
     * @param plain what is sent without a schema; empty if it needs one
     * @param named the schema that the record names
     * @param types as {@code ParsedSchema.typesIn} returns them
     * @param original the bytes that the JSON was decoded from, unless the JSON has been edited
     */
    public record Text(
            String json,
            Optional<String> plain,
            Optional<Framed.Pointer> named,
            Map<String, String> types,
            Optional<Bytes> original)
            implements Content {
        /** A text as the user has typed it. */
        public static Text of(String text) {
            return new Text(text, Optional.of(text), Optional.empty(), Map.of(), Optional.empty());
        }
    }

    /**
     * The partition that a record names.
     *
     * @param offset present if the record was read from that partition
     * @param partitionCount of the topic that the record was read from
     */
    public record Place(int partition, Optional<Long> offset, Optional<Integer> partitionCount) {}

    public static Draft of(Content key, Content value) {
        return new Draft(key, value, List.of(), Optional.empty(), Optional.empty());
    }

    public Draft with(Content otherKey, Content otherValue) {
        return new Draft(otherKey, otherValue, headers, place, timestampMs);
    }
}
