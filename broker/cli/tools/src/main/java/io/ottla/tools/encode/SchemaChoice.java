package io.ottla.tools.encode;

import io.ottla.broker.text.option.Arguments;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.payload.Encoder;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.registry.Part;
import io.ottla.tools.registry.RemoteSchemas;
import io.ottla.tools.registry.Subjects;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the schema of each key, or of each value. The first of these counts:
 *
 * <ol>
 *   <li>the version in the options;
 *   <li>the schema that the record names, if the subject has it or does not exist;
 *   <li>the version that was the subject's latest at the start.
 * </ol>
 */
final class SchemaChoice {
    /** @param title names the schema in a message */
    record Chosen(Encoder encoder, String title) {}

    private final Subjects subjects;
    private final RemoteSchemas schemas;
    private final SubjectName subject;
    private final Optional<String> version;
    private final Optional<String> message;
    private final Optional<Subjects.Stored> usual;
    private final Map<Framed.Pointer, Boolean> isUsable = new HashMap<>();

    SchemaChoice(Part part, String topic, Arguments options, Subjects subjects, RemoteSchemas schemas) {
        this.subjects = subjects;
        this.schemas = schemas;
        boolean isKey = part == Part.KEY;
        Optional<String> named = options.value(isKey ? AddedOptions.KEY_SUBJECT : AddedOptions.VALUE_SUBJECT);
        subject = named.map(SubjectName::parse).orElse(part.subjectOf(topic));
        version = options.matching(
                isKey ? AddedOptions.KEY_VERSION : AddedOptions.VALUE_VERSION,
                Subjects.VERSION,
                "a number or 'latest'");
        message = options.value(isKey ? AddedOptions.KEY_MESSAGE : AddedOptions.VALUE_MESSAGE);
        usual = subjects.version(subject, version.orElse(Subjects.LATEST));
        if (usual.isEmpty() && (version.isPresent() || named.isPresent())) {
            throw Subjects.missing(subject, version.orElse(Subjects.LATEST));
        }
    }

    SubjectName subject() {
        return subject;
    }

    boolean hasSubject() {
        return usual.isPresent();
    }

    Optional<Chosen> choose(Optional<Framed.Pointer> named) {
        return named.filter(pointer -> version.isEmpty() && isUsable.computeIfAbsent(pointer, this::suitsSubject))
                .map(pointer -> chosen(pointer, "the schema with the " + pointer))
                .or(() -> usual.map(stored ->
                        chosen(new Framed.Id(stored.id()), stored.key().toString())));
    }

    private boolean suitsSubject(Framed.Pointer pointer) {
        return !hasSubject()
                || subjects.schema(pointer, subject)
                        .filter(schema -> subjects.hasEverHad(subject, schema))
                        .isPresent();
    }

    private Chosen chosen(Framed.Pointer pointer, String title) {
        try {
            return new Chosen(new Encoder(pointer, schemas.find(pointer, subject), message), title);
        } catch (UndecodableException missing) {
            throw new FailedException(missing.getMessage());
        }
    }
}
