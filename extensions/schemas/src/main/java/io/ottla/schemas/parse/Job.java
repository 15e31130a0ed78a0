package io.ottla.schemas.parse;

import io.ottla.schemas.format.Footprint;
import io.ottla.schemas.format.Format;
import io.ottla.schemas.format.InvalidSchemaException;
import io.ottla.schemas.format.ParsedSchema;
import io.ottla.schemas.format.Source;

/** All that the result of a parse depends on. */
record Job(Format format, Source source, Format.Strictness strictness) {
    /** What the smallest schema needs, with its place on a shelf. */
    private static final int BASE_BYTES = 2_000;

    ParsedSchema run(Footprint footprint) throws InvalidSchemaException {
        footprint.keep(BASE_BYTES + Character.BYTES * source.length());
        return format.parse(source, strictness, footprint);
    }
}
