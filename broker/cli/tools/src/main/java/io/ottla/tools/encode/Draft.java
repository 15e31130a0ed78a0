package io.ottla.tools.encode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.registry.payload.Framed;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.decode.JsonLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.header.Header;

/** A record of the input, before it is encoded. */
public record Draft(
        Content key, Content value, List<Header> headers, Optional<Place> place, Optional<Long> timestampMs) {
    /** A key or a value. */
    public sealed interface Content {
        /** Returns the bytes that it was read from, or that it has without a schema. Empty for null. */
        Optional<byte[]> knownBytes();
    }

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

        @Override
        public Optional<byte[]> knownBytes() {
            return Optional.ofNullable(bytes);
        }
    }

    /**
     * The bytes that a key or a value was decoded from.
     *
     * @param checksum of the JSON as it was printed
     */
    public record Original(Bytes bytes, long checksum) {}

    /**
     * Is encoded if it has a schema.
     *
     * @param plain what is sent without a schema; empty if it needs one
     * @param named the schema that the record names
     * @param types as {@code ParsedSchema.typesIn} returns them
     */
    public record Text(
            String json,
            Optional<String> plain,
            Optional<Framed.Pointer> named,
            Map<String, String> types,
            Optional<Original> original)
            implements Content {
        /** A text as the user has typed it. */
        public static Text of(String text) {
            return new Text(text, Optional.of(text), Optional.empty(), Map.of(), Optional.empty());
        }

        /** Returns the bytes that the JSON was decoded from, unless the JSON has been edited. */
        public Optional<Bytes> uneditedBytes() {
            return original.filter(found -> found.checksum() == Decoded.checksumOf(json))
                    .map(Original::bytes);
        }

        Text with(String otherJson) {
            return new Text(otherJson, plain, named, types, original);
        }

        @Override
        public Optional<byte[]> knownBytes() {
            return original.flatMap(found -> found.bytes().knownBytes())
                    .or(() -> plain.map(text -> text.getBytes(UTF_8)));
        }
    }

    /**
     * The partition that a record names.
     *
     * @param offset present if the record was read from that partition
     * @param partitionCount of the topic that the record was read from
     * @param keyChecksum of the key's bytes as they were read
     */
    public record Place(
            int partition, Optional<Long> offset, Optional<Integer> partitionCount, Optional<Long> keyChecksum) {
        /** True if the line shows that its key was edited. */
        public boolean hadOtherKeyThan(byte[] key) {
            return keyChecksum.isPresent() && keyChecksum.get() != JsonLine.checksumOfKey(key);
        }
    }

    /** True if the record was read from a topic. */
    public boolean isCopy() {
        return place.flatMap(Place::offset).isPresent();
    }

    public boolean isTombstone() {
        return value instanceof Bytes given && given.bytes() == null;
    }

    public static Draft of(Content key, Content value) {
        return new Draft(key, value, List.of(), Optional.empty(), Optional.empty());
    }

    public Draft with(Content otherKey, Content otherValue) {
        return new Draft(otherKey, otherValue, headers, place, timestampMs);
    }
}
