package io.ottla.formats.avro;

import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Outline;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import java.util.regex.Pattern;

/**
 * Avro. A strict parse also checks the names of types, fields and symbols. Namespaces and the defaults of fields always
 * pass, since Confluent's registry has accepted bad ones for years, and running producers send them.
 */
public final class AvroFormat implements Format {
    private static final Pattern PROTOBUF =
            Pattern.compile("(?m)^\\uFEFF?\\h*+(syntax\\h*+=|message\\h++\\w++\\h*+\\{)");
    private static final Pattern JSON_SCHEMA = Pattern.compile("\"(\\$schema|properties|object)\"");

    @Override
    public String type() {
        return "AVRO";
    }

    @Override
    public Outline outlineOf(String text) throws InvalidSchemaException {
        return TypeNames.in(text);
    }

    @Override
    public ParsedSchema parse(Source source, Strictness strictness, Footprint footprint) throws InvalidSchemaException {
        try {
            return AvroSchema.parse(source, strictness, footprint);
        } catch (InvalidSchemaException invalid) {
            throw new InvalidSchemaException(adviceOn(source.text()) + invalid.getMessage());
        }
    }

    /** A request without a type gets Avro, whose faults say little about a text in another language. */
    private static String adviceOn(String text) {
        if (PROTOBUF.matcher(text).find()) {
            return "it looks like Protobuf, which needs \"schemaType\": \"PROTOBUF\". As Avro, ";
        }
        return JSON_SCHEMA.matcher(text).find() && !text.contains("\"fields\"")
                ? "it looks like a JSON Schema, which needs \"schemaType\": \"JSON\". As Avro, "
                : "";
    }
}
