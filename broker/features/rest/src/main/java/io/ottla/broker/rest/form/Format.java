package io.ottla.broker.rest.form;

import java.util.Optional;
import java.util.stream.Stream;

/** The way in which JSON stands for a key or a value. The names are those of v3. */
public enum Format {
    BINARY(null),
    JSON(null),
    STRING(null),
    AVRO("AVRO"),
    JSONSCHEMA("JSON"),
    PROTOBUF("PROTOBUF");

    /** The registry's name of the format; null if it has no schemas. */
    private final String schemaType;

    Format(String schemaType) {
        this.schemaType = schemaType;
    }

    public static Optional<Format> named(String name) {
        return Stream.of(values())
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst();
    }

    static Optional<Format> ofSchemaType(String type) {
        return Stream.of(values()).filter(each -> type.equals(each.schemaType)).findFirst();
    }

    Optional<String> schemaType() {
        return Optional.ofNullable(schemaType);
    }
}
