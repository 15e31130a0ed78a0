package io.ottla.formats.json;

import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Outline;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;

/** The schemas of the type {@code JSON}. */
public final class JsonFormat implements Format {
    @Override
    public String type() {
        return "JSON";
    }

    @Override
    public Outline outlineOf(String text) throws InvalidSchemaException {
        return JsonSchema.outlineOf(text);
    }

    @Override
    public ParsedSchema parse(Source source, Strictness strictness, Footprint footprint) throws InvalidSchemaException {
        return JsonSchema.parse(source, strictness, footprint);
    }
}
