package io.ottla.tools.write;

import io.ottla.registry.image.SubjectName;
import io.ottla.tools.encode.Doubts;
import io.ottla.tools.registry.LazyRegistry;
import io.ottla.tools.registry.Part;
import io.ottla.tools.registry.RegistryException;
import io.ottla.tools.registry.Subjects;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps plain bytes out of a topic whose consumers expect a schema. At the first key, and at the first value, that has no
 * schema, it looks up the topic's subject. The topic's newest records tell the rest, since the registry may be elsewhere,
 * and subjects may have other names.
 */
final class SubjectCheck {
    private final String topic;
    private final LazyRegistry registry;
    private final Doubts doubts;
    private final Consumer<String> warnings;
    private final Set<Part> unchecked = EnumSet.allOf(Part.class);
    private final Set<Part> withSchema = EnumSet.noneOf(Part.class);
    private Optional<TopicKeys> records = Optional.empty();

    SubjectCheck(String topic, LazyRegistry registry, Doubts doubts, Consumer<String> warnings) {
        this.topic = topic;
        this.registry = registry;
        this.doubts = doubts;
        this.warnings = warnings;
    }

    void lookInto(TopicKeys existing) {
        records = Optional.of(existing);
    }

    /** Call this for a part with a schema. From then on, the newest records may be the command's own. */
    void noteSchema(Part part) {
        withSchema.add(part);
    }

    /** @param isOfRecord true for a record as JSON, with which {@code --plain} does not go */
    void checkPlain(Part part, boolean isOfRecord) {
        if (!unchecked.remove(part)) {
            return;
        }
        String remedy = ", so consumers may fail at a " + part.field() + " without a schema. Add --encode to write JSON"
                + " by a schema" + (isOfRecord ? "" : ", or --plain to store the text as it is");
        SubjectName subject = part.subjectOf(topic);
        Optional<String> failure = Optional.empty();
        try {
            if (exists(subject)) {
                doubts.raise("the registry has the subject '" + subject + "'" + remedy);
                return;
            }
        } catch (RegistryException unknown) {
            failure =
                    Optional.of("the topic may have a schema, but the registry does not tell: " + unknown.getMessage());
        }
        Optional<Boolean> haveSchemas =
                records.filter(_ -> !withSchema.contains(part)).flatMap(existing -> existing.newestHaveSchemas(part));
        if (haveSchemas.orElse(false)) {
            doubts.raise("the topic's newest " + part.field() + "s begin with the id of a schema" + remedy);
        } else if (haveSchemas.isEmpty()) {
            // The server at the default address may be no registry at all, so it does not stop a new topic.
            failure.ifPresent(registry.isNamed() || records.isPresent() ? doubts::raise : warnings);
        }
    }

    private boolean exists(SubjectName subject) {
        return registry.clientIfPresent()
                .filter(client -> !new Subjects(client).numbers(subject).isEmpty())
                .isPresent();
    }
}
