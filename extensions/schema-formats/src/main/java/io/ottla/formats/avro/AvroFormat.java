package io.ottla.formats.avro;

import io.ottla.schemas.format.Format;
import io.ottla.schemas.format.InvalidSchemaException;
import io.ottla.schemas.format.ParsedSchema;
import io.ottla.schemas.format.Source;

/**
 * Avro. A strict parse also checks the names of types, fields and symbols. Namespaces and the defaults of fields always
 * pass, since Confluent's registry has accepted bad ones for years, and running producers send them.
 */
public final class AvroFormat implements Format {
    @Override
    public String type() {
        return "AVRO";
    }

    @Override
    public ParsedSchema parse(Source source, Strictness strictness) throws InvalidSchemaException {
        return AvroSchema.parse(source, strictness);
    }
}
