package io.ottla.registry.format;

/** The limits of schemas and of decoded records. docs/schemas.md lists them. */
public final class Limits {
    /** The characters of one schema's text. */
    public static final int TEXT_LENGTH_MAX = 1 << 20;

    /** The characters of a schema together with all that it refers to. */
    public static final int SOURCE_LENGTH_MAX = 4 << 20;

    /** The schemas that one schema refers to, directly or through others. */
    public static final int IMPORTS_MAX = 500;

    /** The levels of a schema's text, of a chain of references, and of a record. */
    public static final int NESTING_MAX = 100;

    /** The characters of a schema's metadata and rules, or of a subject's settings. */
    public static final int SETTINGS_LENGTH_MAX = 64 << 10;

    /** The JSON values of a request's body. A schema in it is one. */
    public static final int BODY_VALUES_MAX = 50_000;

    public static final int SUBJECT_LENGTH_MAX = 1_000;

    /** The steps of {@link Effort} for one request. */
    public static final long COMPARISON_STEPS_MAX = 5_000_000;

    /** The characters of one record as JSON, and of a list of schemas. */
    public static final int JSON_LENGTH_MAX = 16 << 20;

    /** The bytes of an Avro record that is made from JSON. Defaults make it longer than its text. */
    public static final int ENCODED_BYTES_MAX = 16 << 20;

    private Limits() {}
}
