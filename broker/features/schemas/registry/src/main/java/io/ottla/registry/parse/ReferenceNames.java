package io.ottla.registry.parse;

import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.VersionKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that each name stands for one schema, among all that a new schema refers to. Copies of a schema count as one. */
final class ReferenceNames {
    /** @param owner the schema with the reference, as a message names it */
    private record Use(String owner, String name, VersionKey target) {}

    private final Imports.Finder finder;
    private final Map<String, Use> firstUses = new HashMap<>();
    private final Set<VersionKey> seen = new HashSet<>();
    private final Deque<Use> waiting = new ArrayDeque<>();

    private ReferenceNames(Imports.Finder finder) {
        this.finder = finder;
    }

    static void check(Schema schema, String context, Imports.Finder finder) throws InvalidSchemaException {
        ReferenceNames names = new ReferenceNames(finder);
        names.addUses("the schema", schema, context);
        while (!names.waiting.isEmpty()) {
            names.check(names.waiting.remove());
        }
    }

    private void addUses(String owner, Schema schema, String context) {
        schema.references()
                .forEach(reference -> waiting.add(new Use(owner, reference.name(), reference.target(context))));
    }

    private void check(Use use) throws InvalidSchemaException {
        Use first = firstUses.computeIfAbsent(use.name(), name -> use);
        Optional<Schema> target = finder.find(use.target());
        if (!target.map(Schema::text).equals(finder.find(first.target()).map(Schema::text))) {
            throw new InvalidSchemaException("the name '" + use.name() + "' stands for two schemas: " + first.owner()
                    + " refers to " + first.target() + ", and " + use.owner() + " to " + use.target()
                    + ". Let both refer to the same version");
        }
        if (target.isPresent() && seen.add(use.target())) {
            addUses(
                    use.target().toString(),
                    target.get(),
                    use.target().subject().context());
        }
    }
}
