package io.ottla.tools.write;

import io.ottla.option.Option;
import io.ottla.schemas.format.ParsedSchema;
import io.ottla.schemas.format.UndecodableException;
import io.ottla.schemas.payload.Framed;
import io.ottla.storage.json.Json;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Options;
import io.ottla.tools.command.WrongUseException;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.encode.Brackets;
import io.ottla.tools.encode.Draft;
import io.ottla.tools.encode.LargeNumbers;
import io.ottla.tools.encode.RecordEncoder;
import io.ottla.tools.encode.Rounding;
import io.ottla.tools.registry.LazyRegistry;
import io.ottla.tools.registry.Part;
import io.ottla.tools.registry.RegistryException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;

/**
 * Makes the bytes of keys and values. A record that was read keeps its bytes, and needs no registry. Only JSON that
 * names a schema and has been edited is encoded, or all JSON with {@code --encode}.
 */
final class Payloads {
    private final String topic;
    private final Options options;
    private final LazyRegistry registry;
    private final Consumer<String> warnings;
    private final Set<Framed.Pointer> checked = new HashSet<>();
    private final Rounding rounding;
    private final SubjectCheck subjects;
    private final LargeNumbers numbers = new LargeNumbers();
    private RecordEncoder encoder;

    Payloads(String topic, Options options, LazyRegistry registry, Consumer<String> warnings) {
        this.topic = topic;
        this.options = options;
        this.registry = registry;
        this.warnings = warnings;
        this.rounding = new Rounding(topic, registry::schemas, warnings);
        this.subjects = new SubjectCheck(topic, registry, warnings);
        for (Option<?> option : AddedOptions.SCHEMA_CHOICE) {
            if (options.has(option.toString()) && !options.has("--encode")) {
                throw new WrongUseException(option + " goes only with --encode");
            }
        }
        if (options.has("--encode")) {
            encoder();
        }
    }

    /** The result has no partition and no timestamp. */
    ProducerRecord<byte[], byte[]> recordOf(Draft given) {
        Draft draft = rounding.undo(given);
        noteNumbers(draft.key());
        noteNumbers(draft.value());
        if (options.has("--encode")) {
            return encoder().encode(draft);
        }
        Draft.Content key = kept(Part.KEY, draft.key(), draft);
        Draft.Content value = kept(Part.VALUE, draft.value(), draft);
        checkSubject(Part.VALUE, value, draft);
        checkSubject(Part.KEY, key, draft);
        if (key instanceof Draft.Bytes keyBytes && value instanceof Draft.Bytes valueBytes) {
            return new ProducerRecord<>(topic, null, keyBytes.bytes(), valueBytes.bytes(), draft.headers());
        }
        return encoder().encode(draft.with(key, value));
    }

    /** {@link Rounding} checks JSON that names a schema, and plain text is not read as JSON. */
    private void noteNumbers(Draft.Content content) {
        if (content instanceof Draft.Text text
                && text.named().isEmpty()
                && (text.plain().isEmpty() || options.has("--encode"))) {
            numbers.note(text.json());
        }
    }

    /** Tells what the whole input has shown. */
    void report() {
        numbers.warning().ifPresent(warnings);
    }

    /** Returns the bytes, or else the text if it must be encoded. */
    private Draft.Content kept(Part part, Draft.Content content, Draft draft) {
        if (!(content instanceof Draft.Text text)) {
            return content;
        }
        if (text.named().isEmpty()) {
            return Draft.Bytes.of(text.plain().orElseGet(() -> plainJson(part, text.json())));
        }
        Optional<Framed> framed = text.uneditedBytes()
                .flatMap(original -> Decoded.framed(part, original.bytes(), new RecordHeaders(draft.headers())))
                .filter(found -> !isOtherId(found.pointer(), text.named().get()));
        if (framed.isEmpty()) {
            // JSON null is more likely an edit that makes a tombstone than a value of the schema.
            return text.json().equals("null") ? Draft.Bytes.NULL : text;
        }
        if (checked.add(framed.get().pointer())) {
            checkAtTarget(part, framed.get(), text.json());
        }
        return text.original().orElseThrow().bytes();
    }

    private void checkSubject(Part part, Draft.Content content, Draft draft) {
        if (content instanceof Draft.Bytes plain && !options.has("--plain") && subjects.isUnchecked(part)) {
            boolean isOfRecord = options.has("--json") || draft.place().isPresent();
            subjects.check(part, plain.bytes(), new RecordHeaders(draft.headers()), isOfRecord);
        }
    }

    /** True if the user has edited the id. The console saves an id also for a record that has a GUID. */
    private static boolean isOtherId(Framed.Pointer ofBytes, Framed.Pointer named) {
        return ofBytes.getClass() == named.getClass() && !ofBytes.equals(named);
    }

    private static String plainJson(Part part, String json) {
        try {
            Brackets.valueOf(json);
            return Brackets.compact(json);
        } catch (Json.InvalidJsonException invalid) {
            throw new FailedException("the record's '" + part.field() + "' must be valid JSON");
        }
    }

    /** Warns if the target's consumers would read other values from the bytes, since ids differ between registries. */
    private void checkAtTarget(Part part, Framed framed, String json) {
        String problem;
        try {
            ParsedSchema schema = registry.schemas().find(framed.pointer(), part.subjectOf(topic));
            if (Decoded.checksumOf(schema.toJson(framed.payload())) == Decoded.checksumOf(json)) {
                return;
            }
            problem = "it has another schema there";
        } catch (UndecodableException undecodable) {
            problem = undecodable.getMessage();
        } catch (RegistryException noRegistry) {
            return;
        }
        warnings.accept("the " + part.field() + "s with the schema " + framed.pointer()
                + " keep their bytes, but this cluster's registry does not decode them as they were read (" + problem
                + "). With --encode, they get the schema of the subject '" + part.subjectOf(topic) + "'");
    }

    private RecordEncoder encoder() {
        if (encoder == null) {
            encoder = new RecordEncoder(topic, options, registry.client(), registry.parser(), warnings);
        }
        return encoder;
    }
}
