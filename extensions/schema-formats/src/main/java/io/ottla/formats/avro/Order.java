package io.ottla.formats.avro;

/** The order of aliases, and of the keys in JSON objects. It means nothing to a reader. */
enum Order {
    AS_WRITTEN,
    SORTED
}
