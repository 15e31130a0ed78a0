package io.ottla.tools.encode;

import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.registry.Part;
import io.ottla.tools.registry.RemoteSchemas;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.header.internals.RecordHeaders;

/**
 * Undoes the rounding of numbers in decoded records. jq 1.6 and JavaScript hold each number as a double, and so print
 * 1234567890123456800 for 1234567890123456789, also where the user has edited nothing.
 */
public final class Rounding {
    private final String topic;
    private final Supplier<RemoteSchemas> schemas;
    private final Doubts doubts;
    private final Consumer<String> warnings;
    private final Set<String> told = new HashSet<>();

    public Rounding(String topic, Supplier<RemoteSchemas> schemas, Doubts doubts, Consumer<String> warnings) {
        this.doubts = doubts;
        this.topic = topic;
        this.schemas = schemas;
        this.warnings = warnings;
    }

    /** @throws FailedException if a rounded number may stand for several numbers of the original */
    public Draft undo(Draft draft) {
        return draft.with(undo(Part.KEY, draft.key(), draft), undo(Part.VALUE, draft.value(), draft));
    }

    private Draft.Content undo(Part part, Draft.Content content, Draft draft) {
        if (!(content instanceof Draft.Text text)
                || text.named().isEmpty()
                || text.uneditedBytes().isPresent()) {
            return content;
        }
        JsonNumbers numbers = new JsonNumbers(text.json());
        if (numbers.isEmpty()) {
            return content;
        }
        JsonNumbers.Restored restored = numbers.restoredFrom(new JsonNumbers(text.original()
                .flatMap(original -> jsonOf(part, original, draft))
                .orElse("")));
        restored.rounded()
                .filter(number -> told.add("rounded"))
                .ifPresent(number -> warnings.accept("a program such as jq has rounded numbers, and they get their"
                        + " digits back, such as " + number + ". To store a number as the line has it, remove '"
                        + part.field() + "Original'"));
        // Only a line with its original shows that it was edited. In other lines, such a number may well be exact.
        Consumer<String> objection = text.original().isPresent() ? doubts::raise : warnings;
        restored.suspect()
                .filter(number -> told.add("suspect"))
                .map(number -> "a program such as jq may have rounded numbers such as " + number)
                .ifPresent(objection);
        return text.with(restored.json());
    }

    /** Empty if this registry decodes the bytes in another way than the reader's registry did. */
    private Optional<String> jsonOf(Part part, Draft.Original original, Draft draft) {
        Optional<Framed> framed = Decoded.framed(part, original.bytes().bytes(), new RecordHeaders(draft.headers()));
        if (framed.isEmpty()) {
            return Optional.empty();
        }
        try {
            String json = schemas.get()
                    .find(framed.get().pointer(), part.subjectOf(topic))
                    .toJson(framed.get().payload());
            return Optional.of(json).filter(decoded -> Decoded.checksumOf(decoded) == original.checksum());
        } catch (UndecodableException otherSchema) {
            return Optional.empty();
        }
    }
}
