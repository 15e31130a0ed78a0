package io.ottla.broker.rest.form;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * The fields by which a request names the schema of a key or a value. Without any, the schema is the latest version of the
 * topic's subject.
 *
 * @param format empty if the schema decides
 * @param isNamedByRecord whether the subject has the name of the record's type, and not that of the topic
 * @param text a schema to register
 */
record SchemaWish(
        Optional<Format> format,
        Optional<String> subject,
        boolean isNamedByRecord,
        OptionalInt id,
        OptionalInt version,
        Optional<String> text) {
    /** False for the formats whose bytes follow from the JSON alone. */
    boolean needsSchema() {
        return format.map(known -> known.schemaType().isPresent()).orElse(true);
    }

    boolean namesSchema() {
        return subject.isPresent() || id.isPresent() || version.isPresent() || text.isPresent();
    }
}
