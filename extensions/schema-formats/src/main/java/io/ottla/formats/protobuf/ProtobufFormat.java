package io.ottla.formats.protobuf;

import io.ottla.formats.protobuf.link.Serialized;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Outline;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import java.util.Optional;

/** Reads a schema from the text of a .proto file, or from its descriptor in Base64. */
public final class ProtobufFormat implements Format {
    @Override
    public String type() {
        return "PROTOBUF";
    }

    @Override
    public Optional<String> formOf(String text) {
        return Serialized.matches(text) ? Optional.of("serialized") : Optional.empty();
    }

    @Override
    public Outline outlineOf(String text) throws InvalidSchemaException {
        return ProtobufSchema.outlineOf(text);
    }

    @Override
    public ParsedSchema parse(Source source, Strictness strictness, Footprint footprint) throws InvalidSchemaException {
        return ProtobufSchema.of(source, strictness, footprint);
    }
}
