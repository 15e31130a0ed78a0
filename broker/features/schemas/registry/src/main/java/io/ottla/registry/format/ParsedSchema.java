package io.ottla.registry.format;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A valid schema. It is immutable, and any thread may use it. */
public interface ParsedSchema {
    /** The JSON Pointer of a whole key or value. */
    String WHOLE = "";

    /**
     * The schema, printed. Two sources have the same one if they differ only in how they are written, as in blanks. It
     * leaves the imports out, and parses to a schema with the same text.
     */
    String text();

    /** Like {@link #text}, but also without the differences of order and spelling that mean nothing. */
    String normalizedText();

    /** The text to store. It prints as {@link #text}, and differs from it only to keep a spelling that clients rely on. */
    default String storedText() {
        return text();
    }

    /** The schema with its parts in the order in which other registries store them. Its own order is lost there. */
    default String reorderedText() {
        return text();
    }

    /** The form that the parameter {@code format} of a request names; empty if this format lacks it. */
    default Optional<String> textIn(String form) {
        return Optional.empty();
    }

    /**
     * Returns what keeps this new schema from following {@code earlier}, which has the same format. Failures come before
     * misreadings, and a long list may be cut off.
     *
     * @throws TooLargeException if {@code effort} runs out
     */
    List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction, Effort effort);

    /**
     * Returns a key or value as one line of JSON. Time and memory are bounded by the payload's size and {@link Limits}.
     *
     * @param payload the bytes after the schema's id. Its position stays as it is
     */
    String toJson(ByteBuffer payload) throws UndecodableException;

    /** Returns sentences on why {@link #toJson} may show another value than the writer's; empty if it cannot. */
    default Optional<String> doubtAbout(ByteBuffer payload) {
        return Optional.empty();
    }

    /** Checks that the payload is exactly one valid value of this schema. Its position stays as it is. */
    void check(ByteBuffer payload) throws UndecodableException;

    /**
     * Returns the payload for one value of JSON, the reverse of {@link #toJson}. The payload passes {@link #check}. Time
     * and memory are bounded by the text's length and {@link Limits}.
     *
     * @param types as {@link #typesIn} returns them. One counts only where the schema has a choice
     */
    byte[] fromJson(String json, Map<String, String> types) throws UnencodableException;

    default byte[] fromJson(String json) throws UnencodableException {
        return fromJson(json, Map.of());
    }

    /** Like {@link #fromJson}, which has the form {@link JsonForm#UNSTATED}. */
    default Written write(String json, Map<String, String> types, JsonForm form) throws UnencodableException {
        return new Written(fromJson(json, types), Optional.empty());
    }

    /**
     * Names the types that the payload's JSON leaves open, each by the JSON Pointer of its value: a message other than
     * the first, and the branch of a union that has a similar one.
     */
    default Map<String, String> typesIn(ByteBuffer payload) throws UndecodableException {
        return Map.of();
    }

    /** The type that {@link #typesIn} names for the whole value. */
    default Optional<String> messageOf(ByteBuffer payload) throws UndecodableException {
        return Optional.ofNullable(typesIn(payload).get(WHOLE));
    }

    /** Tells if the payload's JSON, with only its {@link #messageOf}, is encoded to other types, such as text for bytes. */
    default boolean changesTypesInJson(ByteBuffer payload) throws UndecodableException {
        Map<String, String> types = typesIn(payload);
        Map<String, String> ofWhole = types.containsKey(WHOLE) ? Map.of(WHOLE, types.get(WHOLE)) : Map.of();
        try {
            return !types.equals(ofWhole)
                    && !types.equals(typesIn(ByteBuffer.wrap(fromJson(toJson(payload), ofWhole))));
        } catch (UnencodableException refusedOpenly) {
            return false;
        }
    }

    /**
     * Returns JSON with a plain value in each field, for a user to edit. It may break a rule such as a pattern. Empty if it would be large.
     *
     * @param message one of {@link #messages}; empty for the first
     */
    default Optional<String> sample(Optional<String> message) {
        return Optional.empty();
    }

    /**
     * Returns the declared fields of a record or an object. Any other schema has one field with the name {@link #WHOLE}.
     *
     * @param message one of {@link #messages}; empty for the first
     */
    default List<Field> fields(Optional<String> message) {
        return List.of();
    }

    /** The full names of the messages that a record may be, with the default first. Only Protobuf has any. */
    default List<String> messages() {
        return List.of();
    }
}
