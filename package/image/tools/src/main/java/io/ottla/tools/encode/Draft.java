package io.ottla.tools.encode;

import io.ottla.schemas.payload.Framed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.header.Header;

/** A record of the input, before it is encoded. */
record Draft(
        Content key, Content value, List<Header> headers, Optional<Integer> partition, Optional<Long> timestampMs) {
    /** A key or a value. */
    sealed interface Content {}

    /** Is sent as it is. */
    record Bytes(byte[] bytes) implements Content {
        static final Bytes NULL = new Bytes(null);
    }

    /**
     * Is encoded if it has a schema.
     *
     * @param plain what is sent without a schema; empty if it needs one
     * @param named the schema that the record names
     * @param types as {@code ParsedSchema.typesIn} returns them
     */
    record Text(String json, Optional<String> plain, Optional<Framed.Pointer> named, Map<String, String> types)
            implements Content {}

    static Draft of(Content key, Content value) {
        return new Draft(key, value, List.of(), Optional.empty(), Optional.empty());
    }
}
