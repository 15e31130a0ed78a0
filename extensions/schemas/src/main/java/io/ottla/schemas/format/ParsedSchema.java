package io.ottla.schemas.format;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** A valid schema. It is immutable, and any thread may use it. */
public interface ParsedSchema {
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
}
