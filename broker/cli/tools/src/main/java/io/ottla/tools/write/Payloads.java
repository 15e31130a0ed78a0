package io.ottla.tools.write;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonSource;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.registry.format.Field;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.encode.Doubts;
import io.ottla.tools.encode.Draft;
import io.ottla.tools.encode.LargeNumbers;
import io.ottla.tools.encode.RecordEncoder;
import io.ottla.tools.encode.Rounding;
import io.ottla.tools.registry.LazyRegistry;
import io.ottla.tools.registry.Part;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/**
 * Makes the bytes of keys and values. A record that was read keeps its bytes, unless {@link TargetSchemas} finds that
 * they mean something else here. JSON that names a schema and has been edited is encoded, or all JSON with
 * {@code --encode}.
 */
final class Payloads {
    private final String topic;
    private final Arguments options;
    private final LazyRegistry registry;
    private final Consumer<String> warnings;
    private final Map<Part, TargetSchemas> targets = new EnumMap<>(Part.class);
    private final Rounding rounding;
    private final SubjectCheck subjects;
    private final LargeNumbers numbers = new LargeNumbers();
    private RecordEncoder encoder;

    Payloads(String topic, Arguments options, LazyRegistry registry, Doubts doubts, Consumer<String> warnings) {
        this.topic = topic;
        this.options = options;
        this.registry = registry;
        this.warnings = warnings;
        this.rounding = new Rounding(topic, registry::schemas, doubts, warnings);
        this.subjects = new SubjectCheck(topic, registry, doubts, warnings);
        for (Part part : Part.values()) {
            targets.put(part, new TargetSchemas(part, topic, registry, doubts, warnings));
        }
        for (Option<?> option : AddedOptions.SCHEMA_CHOICE) {
            if (options.has(option) && !options.has(AddedOptions.ENCODE)) {
                throw new WrongUseException(option + " goes only with --encode");
            }
        }
        if (options.has(AddedOptions.ENCODE)) {
            encoder();
        }
    }

    void lookInto(TopicKeys existing) {
        subjects.lookInto(existing);
    }

    /** Returns the fields of the schema by which {@code --encode} writes this part; none if there is no such schema. */
    List<Field> fieldsOf(Part part) {
        return options.has(AddedOptions.ENCODE) ? encoder().fieldsOf(part) : List.of();
    }

    /** The result has no partition and no timestamp. */
    ProducerRecord<byte[], byte[]> recordOf(Draft given) {
        Draft draft = rounding.undo(given);
        noteNumbers(draft.key());
        noteNumbers(draft.value());
        RecordHeaders headers = new RecordHeaders(draft.headers());
        checkUndecoded(Part.KEY, draft.key(), draft, headers);
        checkUndecoded(Part.VALUE, draft.value(), draft, headers);
        if (options.has(AddedOptions.ENCODE)) {
            return encoder().encode(draft);
        }
        Draft.Content key = kept(Part.KEY, draft.key(), headers);
        Draft.Content value = kept(Part.VALUE, draft.value(), headers);
        checkSubject(Part.VALUE, value, draft, headers);
        checkSubject(Part.KEY, key, draft, headers);
        if (key instanceof Draft.Bytes keyBytes && value instanceof Draft.Bytes valueBytes) {
            return new ProducerRecord<>(topic, null, keyBytes.bytes(), valueBytes.bytes(), headers);
        }
        return encoder()
                .encodeTexts(new Draft(key, value, List.of(headers.toArray()), draft.place(), draft.timestampMs()));
    }

    private void checkUndecoded(Part part, Draft.Content content, Draft draft, Headers headers) {
        if (draft.isCopy() && content instanceof Draft.Bytes given) {
            Decoded.framed(part, given.bytes(), headers).ifPresent(targets.get(part)::checkUndecoded);
        }
    }

    /** {@link Rounding} checks JSON that names a schema, and plain text is not read as JSON. */
    private void noteNumbers(Draft.Content content) {
        if (content instanceof Draft.Text text
                && text.named().isEmpty()
                && (text.plain().isEmpty() || options.has(AddedOptions.ENCODE))) {
            numbers.note(text.json());
        }
    }

    /** Tells what the whole input has shown. */
    void report() {
        numbers.warning().ifPresent(warnings);
    }

    /** Returns the bytes, or else the text if it must be encoded. Removes a header that names a former schema. */
    private Draft.Content kept(Part part, Draft.Content content, Headers headers) {
        if (!(content instanceof Draft.Text text)) {
            return content;
        }
        if (text.named().isEmpty()) {
            return Draft.Bytes.of(text.plain().orElseGet(() -> plainJson(part, text.json())));
        }
        Optional<Framed> framed = text.uneditedBytes()
                .flatMap(original -> Decoded.framed(part, original.bytes(), headers))
                .filter(found -> !isOtherId(found.pointer(), text.named().get()));
        if (framed.isEmpty()) {
            // JSON null is more likely an edit that makes a tombstone than a value of the schema.
            return text.json().equals("null") ? Draft.Bytes.NULL : text;
        }
        Optional<byte[]> replacement = targets.get(part).replacementOf(text, framed.get());
        if (replacement.isEmpty()) {
            return text.original().orElseThrow().bytes();
        }
        headers.remove(part.header());
        return new Draft.Bytes(replacement.get());
    }

    private void checkSubject(Part part, Draft.Content content, Draft draft, Headers headers) {
        if (!(content instanceof Draft.Bytes given)
                || Decoded.framed(part, given.bytes(), headers).isPresent()) {
            subjects.noteSchema(part);
        } else if (given.bytes() != null && !options.has(WriteOptions.PLAIN)) {
            subjects.checkPlain(
                    part, options.has(WriteOptions.JSON) || draft.place().isPresent());
        }
    }

    /** True if the user has edited the id. The console saves an id also for a record that has a GUID. */
    private static boolean isOtherId(Framed.Pointer ofBytes, Framed.Pointer named) {
        return ofBytes.getClass() == named.getClass() && !ofBytes.equals(named);
    }

    private static String plainJson(Part part, String json) {
        try {
            Json.value(json);
            return JsonSource.compact(json);
        } catch (Json.InvalidJsonException invalid) {
            throw new FailedException("the record's '" + part.field() + "' must be valid JSON");
        }
    }

    private RecordEncoder encoder() {
        if (encoder == null) {
            encoder = new RecordEncoder(topic, options, registry.client(), registry.parser(), warnings);
        }
        return encoder;
    }
}
