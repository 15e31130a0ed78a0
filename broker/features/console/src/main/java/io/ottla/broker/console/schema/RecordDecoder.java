package io.ottla.broker.console.schema;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.image.VersionKey;
import io.ottla.registry.payload.Framed;
import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Turns keys and values into JSON, for a limited time. Made for one step of one request. */
public final class RecordDecoder {
    /** After this time of decoding, the other records stay bytes. */
    static final long WORK_MS_MAX = 3_000;

    private static final int REASON_LENGTH_MAX = 500;

    /**
     * A key or a value.
     *
     * @param bytes may be null
     * @param headers those of its record, which may name the schema
     */
    public record Part(String topic, boolean isKey, ByteBuffer bytes, List<RecordHeader> headers) {
        Optional<Framed> framed() {
            String name = isKey ? Framed.KEY_HEADER : Framed.VALUE_HEADER;
            ByteBuffer last = null;
            for (RecordHeader header : headers) {
                last = header.key().equals(name) ? header.value() : last;
            }
            return bytes == null ? Optional.empty() : Framed.of(bytes, last);
        }
    }

    private record Wanted(Framed.Pointer pointer, SubjectName subject) {}

    @FunctionalInterface
    private interface Use<T> {
        T apply(String json, ParsedSchema schema) throws UndecodableException;
    }

    private final SchemaSight sight;
    private final LongSupplier clockMs;
    private final Map<Wanted, Version> versions = new HashMap<>();
    private final Map<VersionKey, ParsedSchema> parsed = new HashMap<>();
    private Catalog catalog;
    private boolean hasAskedForLatest;
    private boolean isLatest;
    private long workMs;
    private int leftOut;

    public RecordDecoder(SchemaSight sight, LongSupplier clockMs) {
        this.sight = sight;
        this.clockMs = clockMs;
        this.catalog = sight.schemas().known().catalog();
    }

    /** Tells if the part has a schema, and its JSON contains the text. */
    public boolean contains(Part part, String text) {
        Optional<Framed> framed = part.framed();
        try {
            return framed.isPresent()
                    && decode(versionOf(part, framed.get()), framed.get(), (json, schema) -> json.contains(text));
        } catch (UndecodableException undecodable) {
            return false;
        }
    }

    /** Empty if the part names no schema, or cannot be decoded. The caller must drop the JSON soon, since it may be large. */
    public Optional<String> jsonOf(Part part) {
        Optional<Framed> framed = part.framed();
        try {
            return framed.isEmpty()
                    ? Optional.empty()
                    : decode(versionOf(part, framed.get()), framed.get(), (json, schema) -> Optional.of(json));
        } catch (UndecodableException undecodable) {
            return Optional.empty();
        }
    }

    /**
     * Adds {@code schema}, and {@code decoded} or else the reason as {@code undecoded}, to the description of a part.
     * Adds nothing if the part names no schema. {@code decoded} has a {@code doubt} if it may be wrong,
     * {@code lossy} if it would be encoded to other types, and a {@code message} if that is not the first of a Protobuf file.
     *
     * @param lengthMax the most characters of JSON to show
     */
    public void describe(Part part, JsonObject description, int lengthMax) {
        Optional<Framed> framed = part.framed();
        if (framed.isEmpty()) {
            return;
        }
        try {
            Version version = versionOf(part, framed.get());
            description.put("schema", SubjectPages.placeOf(version));
            JsonObject decoded = decode(version, framed.get(), (json, schema) -> {
                JsonObject shown = cut(json, lengthMax);
                schema.doubtAbout(framed.get().payload()).ifPresent(doubt -> shown.put("doubt", doubt));
                schema.messageOf(framed.get().payload()).ifPresent(message -> shown.put("message", message));
                boolean isLossy = json.length() <= lengthMax
                        && schema.changesTypesInJson(framed.get().payload());
                return isLossy ? shown.put("lossy", true) : shown;
            });
            description.put("decoded", decoded);
        } catch (UndecodableException undecodable) {
            description.put("undecoded", beginning(undecodable.getMessage(), REASON_LENGTH_MAX));
        }
    }

    /** The number of keys and values that were not decoded, since the time was up. */
    public int leftOut() {
        return leftOut;
    }

    private Version versionOf(Part part, Framed framed) throws UndecodableException {
        Wanted wanted = new Wanted(framed.pointer(), SubjectName.ofTopic(part.topic(), part.isKey()));
        if (!versions.containsKey(wanted)) {
            checkTime();
            long startMs = clockMs.getAsLong();
            try {
                Version found = resolve(wanted);
                versions.put(
                        wanted,
                        sight.readable(found, catalog)
                                .orElseThrow(() -> new UndecodableException("the schema with the " + wanted.pointer()
                                        + " needs the right DESCRIBE on the topic of one of its subjects")));
            } finally {
                countSince(startMs);
            }
        }
        return versions.get(wanted);
    }

    private Version resolve(Wanted wanted) throws UndecodableException {
        Optional<Version> found = wanted.pointer().resolve(catalog, wanted.subject());
        if (found.isEmpty() && !hasAskedForLatest) {
            hasAskedForLatest = true;
            Optional<Registry> latest = sight.latest();
            isLatest = latest.isPresent();
            catalog = latest.map(Registry::catalog).orElse(catalog);
            return resolve(wanted);
        }
        return found.orElseThrow(() -> new UndecodableException(
                isLatest
                        ? "the registry has no schema with the " + wanted.pointer()
                        : "this broker knows no schema with the " + wanted.pointer()
                                + ", and cannot read the registry's topic at the moment"));
    }

    /** @param use must not keep the JSON, which may be large */
    private <T> T decode(Version version, Framed framed, Use<T> use) throws UndecodableException {
        checkTime();
        sight.decoding().acquireUninterruptibly();
        long startMs = clockMs.getAsLong();
        try {
            ParsedSchema schema = parsed.get(version.key());
            if (schema == null) {
                schema = sight.schemas().parser().parse(version, catalog);
                parsed.put(version.key(), schema);
            }
            return use.apply(schema.toJson(framed.payload()), schema);
        } catch (InvalidSchemaException invalid) {
            throw new UndecodableException("the schema is invalid: " + invalid.getMessage());
        } finally {
            countSince(startMs);
            sight.decoding().release();
        }
    }

    private void checkTime() throws UndecodableException {
        if (workMs >= WORK_MS_MAX) {
            leftOut++;
            throw new UndecodableException("the other messages of this page took too long to decode");
        }
    }

    private void countSince(long startMs) {
        workMs += Math.max(0, clockMs.getAsLong() - startMs);
    }

    private static JsonObject cut(String json, int lengthMax) {
        JsonObject shown = new JsonObject().put("text", beginning(json, lengthMax));
        return json.length() > lengthMax ? shown.put("cut", true) : shown;
    }

    private static String beginning(String text, int lengthMax) {
        if (text.length() <= lengthMax) {
            return text;
        }
        return text.substring(
                0, lengthMax > 0 && Character.isLowSurrogate(text.charAt(lengthMax)) ? lengthMax - 1 : lengthMax);
    }
}
