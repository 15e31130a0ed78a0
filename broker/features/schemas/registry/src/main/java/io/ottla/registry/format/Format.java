package io.ottla.registry.format;

import java.util.Optional;

/**
 * A language of schemas. Formats are found by {@code ServiceLoader}, and load their libraries only at the first parse.
 * Any thread may use one. A format reads no file and opens no connection.
 */
public interface Format {
    /** How closely a schema is checked. */
    enum Strictness {
        /** For a new schema. */
        STRICT,
        /** For a schema that some registry has accepted. Faults that a reader of records can ignore pass. */
        LENIENT
    }

    /** The name in {@code schemaType}, such as {@code AVRO}. */
    String type();

    /** The form that a text has, as {@link ParsedSchema#textIn} names it; empty for the form that is stored. */
    default Optional<String> formOf(String text) {
        return Optional.empty();
    }

    /** @throws TooLargeException if the schema or one of its imports is past a limit of {@link Limits} */
    ParsedSchema parse(Source source, Strictness strictness, Footprint footprint) throws InvalidSchemaException;

    /** Finds the names in a text without its imports. Most faults of the text show only in {@link #parse}. */
    Outline outlineOf(String text) throws InvalidSchemaException;
}
