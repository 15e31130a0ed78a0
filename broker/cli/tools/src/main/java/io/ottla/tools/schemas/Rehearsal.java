package io.ottla.tools.schemas;

import io.ottla.registry.decide.Candidate;
import io.ottla.registry.decide.Compatibility;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Config;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.image.VersionKey;
import io.ottla.registry.parse.Parser;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.registry.Subjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A copy of a part of the registry, with the versions that are yet to be registered. A registry cannot check a schema
 * before it has the imports, so Ottla's own rules do it here.
 */
final class Rehearsal {
    /** The number of a version that only the copy has. */
    static final int PLANNED = Integer.MAX_VALUE;

    private final Subjects subjects;
    private final Parser parser;
    private Registry copy = Registry.EMPTY;
    private int changes;

    Rehearsal(Subjects subjects, Parser parser) {
        this.subjects = subjects;
        this.parser = parser;
    }

    void plan(SubjectName subject, Schema schema) {
        put(new VersionKey(subject, PLANNED), schema);
    }

    /** Returns the reasons against the schema as the subject's next version. */
    List<String> problems(SubjectName subject, Schema schema) {
        Config config = subjects.config(subject);
        copy = copy.apply(new Change.SetConfig(subject, Optional.of(config)), changes++);
        boolean needsAll =
                config.level().isTransitive() || config.compatibilityGroup().isPresent();
        subjects.numbers(subject).reversed().stream()
                .limit(needsAll ? Long.MAX_VALUE : 1)
                .forEach(number -> fetch(new VersionKey(subject, number)));
        fetchReferences(subject, schema);
        try {
            Candidate candidate = Candidate.of(subject, schema, false, Format.Strictness.STRICT, copy, parser);
            return new Compatibility(copy, parser, candidate).problems();
        } catch (Refusal | TooLargeException invalid) {
            throw new FailedException(invalid.getMessage());
        }
    }

    private void fetch(VersionKey key) {
        if (copy.catalog().schema(key).isEmpty()) {
            subjects.version(key).ifPresent(stored -> put(key, stored.schema()));
        }
    }

    /** Ids mean nothing to a check, so each version gets one of its own. */
    private void put(VersionKey key, Schema schema) {
        Version version = new Version(key, changes, schema.digest(), schema, false, Map.of());
        copy = copy.apply(new Change.PutVersion(version), changes++);
        fetchReferences(key.subject(), schema);
    }

    private void fetchReferences(SubjectName subject, Schema schema) {
        schema.references().forEach(reference -> fetch(reference.target(subject.context())));
    }
}
