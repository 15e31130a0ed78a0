package io.ottla.registry.parse;

import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.Reference;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.Version;
import io.ottla.registry.image.VersionKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the texts that a schema refers to, directly or through others. Of two with the same name, the first counts.
 * They differ only for a stored schema, since a new one has to pass {@link ReferenceNames}.
 */
public final class Imports {

    /** Finds the schema of a version, also a soft-deleted one. */
    public interface Finder {
        Optional<Schema> find(VersionKey key);
    }

    private final Finder finder;
    private final List<Source.Import> found = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private long length;

    private Imports(Finder finder) {
        this.finder = finder;
    }

    /** @throws TooLargeException if the references are too many, too long or too deep */
    public static Source sourceOf(Schema schema, String context, Finder finder) throws InvalidSchemaException {
        Imports imports = new Imports(finder);
        imports.collect(schema, context, 0);
        return new Source(schema.text(), imports.found);
    }

    /** The characters that a parse of a version reads, with those of its references. */
    public static long lengthOf(Version version, Catalog catalog) {
        Imports imports = new Imports(catalog::schema);
        try {
            imports.collect(version.schema(), version.context(), 0);
            return imports.length;
        } catch (InvalidSchemaException | TooLargeException endsThere) {
            return imports.length;
        }
    }

    private void collect(Schema schema, String context, int depth) throws InvalidSchemaException {
        length += schema.text().length();
        checkLimits(depth);
        for (Reference reference : schema.references()) {
            if (names.add(reference.name())) {
                VersionKey key = reference.target(context);
                Schema target = finder.find(key)
                        .orElseThrow(() -> new InvalidSchemaException(
                                "its reference '" + reference.name() + "' names " + key + ", which does not exist"));
                if (!target.type().equals(schema.type())) {
                    throw new InvalidSchemaException("its reference '" + reference.name() + "' names " + key
                            + ", which has the type " + target.type());
                }
                collect(target, key.subject().context(), depth + 1);
                found.add(new Source.Import(reference.name(), target.text()));
            }
        }
    }

    private void checkLimits(int depth) {
        Source.checkSize(names.size(), length);
        if (depth > Limits.NESTING_MAX) {
            throw new TooLargeException("The schema has a chain of more than " + Limits.NESTING_MAX + " references.");
        }
    }
}
