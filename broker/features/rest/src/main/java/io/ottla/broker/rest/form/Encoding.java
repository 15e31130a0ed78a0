package io.ottla.broker.rest.form;

import io.ottla.broker.schemas.Requester;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.image.Version;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Turns the keys and values of one request into bytes. Used by the request's thread. */
public final class Encoding {
    private static final int SCHEMA_JSON_BYTES_MAX = 2 << 20;

    private final Optional<RegistryAccess> registry;
    private final Requester user;
    private final String topic;
    private final IntConsumer room;

    /** Null until a record needs a schema. */
    private SchemaFinder finder;

    /**
     * A key or a value.
     *
     * @param bytes null for JSON's null
     * @param format empty if a null has neither a type nor a schema
     */
    record Encoded(ByteBuffer bytes, Optional<Format> format, Optional<Version> schema) {}

    /**
     * @param registry empty on a node without one
     * @param room is told the size of each result of a schema, whose defaults can make it far larger than its JSON
     */
    public Encoding(Optional<RegistryAccess> registry, Requester user, String topic, IntConsumer room) {
        this.registry = registry;
        this.user = user;
        this.topic = topic;
        this.room = room;
    }

    Encoded encode(Datum datum, SchemaWish wish, boolean isKey) throws InterruptedException {
        if (datum instanceof Datum.Null) {
            return new Encoded(null, wish.format(), Optional.empty());
        }
        String part = isKey ? "key" : "value";
        if (wish.needsSchema()) {
            return bySchema(jsonOf(datum), finder().find(wish, isKey), part);
        }
        Format format = wish.format().orElseThrow();
        ByteBuffer bytes;
        if (format == Format.JSON) {
            bytes = jsonOf(datum);
        } else if (datum instanceof Datum.Text(String text)) {
            bytes = format == Format.BINARY ? fromBase64(text, part) : ByteBuffer.wrap(utf8(text, part));
        } else {
            throw new Problem(Problem.MALFORMED, "In the format " + format + ", the " + part + " must be a string");
        }
        return new Encoded(bytes, wish.format(), Optional.empty());
    }

    private SchemaFinder finder() {
        if (finder == null) {
            RegistryAccess own = registry.orElseThrow(
                    () -> new Problem(
                            Problem.INVALID_SCHEMA,
                            "Schemas need ottla.schemas.listener on this node. The formats without one are JSON, STRING and BINARY"));
            finder = new SchemaFinder(own.service(), user, topic);
        }
        return finder;
    }

    private static ByteBuffer jsonOf(Datum datum) {
        return switch (datum) {
            case Datum.Text(String text) -> JsonInput.quoted(text);
            case Datum.Compound(ByteBuffer json) -> json;
            case Datum.Null _ -> null;
        };
    }

    static ByteBuffer fromBase64(String text, String part) {
        try {
            return ByteBuffer.wrap(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            throw new Problem(Problem.MALFORMED, "The " + part + " is not valid Base64: " + e.getMessage());
        }
    }

    /** Refuses half of a surrogate pair, which would otherwise become a question mark. */
    private static byte[] utf8(String text, String part) {
        try {
            ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            return bytes;
        } catch (CharacterCodingException e) {
            throw new Problem(Problem.MALFORMED, "The " + part + " is not valid Unicode");
        }
    }

    private Encoded bySchema(ByteBuffer json, SchemaFinder.Found schema, String part) throws InterruptedException {
        if (json.remaining() > SCHEMA_JSON_BYTES_MAX) {
            throw new Problem(
                    Problem.TOO_LARGE,
                    "With a schema, a " + part + " has at most " + SCHEMA_JSON_BYTES_MAX + " bytes of JSON");
        }
        registry.orElseThrow().turn().acquire();
        try {
            byte[] bytes = schema.encoder()
                    .write(StandardCharsets.UTF_8.decode(json).toString(), Map.of(), JsonForm.AVRO)
                    .bytes();
            room.accept(bytes.length);
            return new Encoded(ByteBuffer.wrap(bytes), Optional.of(schema.format()), Optional.of(schema.version()));
        } catch (UnencodableException misfit) {
            throw new Problem(
                    Problem.MISFIT,
                    "The " + part + " does not fit " + schema.version().key() + ": " + misfit.getMessage());
        } finally {
            registry.orElseThrow().turn().release();
        }
    }
}
