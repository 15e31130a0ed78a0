package io.ottla.registry.parse;

import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;

/** All that the result of a parse depends on. */
record Job(Format format, Source source, Format.Strictness strictness) {
    /** What the smallest schema needs, with its place on a shelf. */
    private static final int BASE_BYTES = 2_000;

    ParsedSchema run(Footprint footprint) throws InvalidSchemaException {
        footprint.keep(BASE_BYTES + Character.BYTES * source.length());
        return format.parse(source, strictness, footprint);
    }
}
