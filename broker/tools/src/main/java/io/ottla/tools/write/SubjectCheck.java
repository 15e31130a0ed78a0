package io.ottla.tools.write;

import io.ottla.schemas.image.SubjectName;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.registry.LazyRegistry;
import io.ottla.tools.registry.Part;
import io.ottla.tools.registry.RegistryException;
import io.ottla.tools.registry.Subjects;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.header.Headers;

/** Looks up the topic's subject at the first key, and at the first value, that has no schema. */
final class SubjectCheck {
    private final String topic;
    private final LazyRegistry registry;
    private final Consumer<String> warnings;
    private final Set<Part> unchecked = EnumSet.allOf(Part.class);

    SubjectCheck(String topic, LazyRegistry registry, Consumer<String> warnings) {
        this.topic = topic;
        this.registry = registry;
        this.warnings = warnings;
    }

    boolean isUnchecked(Part part) {
        return unchecked.contains(part);
    }

    /**
     * @param isOfRecord true for a record as JSON, which gets only a warning, since {@code --plain} does not go with it
     * @throws FailedException if the part has a subject, and consumers would therefore fail at these bytes
     */
    void check(Part part, byte[] bytes, Headers headers, boolean isOfRecord) {
        if (bytes == null || Decoded.framed(part, bytes, headers).isPresent()) {
            return;
        }
        unchecked.remove(part);
        SubjectName subject = part.subjectOf(topic);
        if (exists(subject)) {
            String problem = "the registry has the subject '" + subject + "', so consumers may fail at a "
                    + part.field() + " without a schema. Add --encode to write JSON by that schema";
            if (!isOfRecord) {
                throw new FailedException(problem + ", or --plain to store the text as it is");
            }
            warnings.accept(problem);
        }
    }

    private boolean exists(SubjectName subject) {
        try {
            return registry.clientIfPresent()
                    .filter(client -> !new Subjects(client).numbers(subject).isEmpty())
                    .isPresent();
        } catch (RegistryException unknown) {
            unchecked.clear();
            warnings.accept("the records get no schema, although the topic may have one: " + unknown.getMessage());
            return false;
        }
    }
}
