package io.ottla.tools.encode;

import io.ottla.broker.text.option.Arguments;
import io.ottla.registry.format.Field;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.format.Written;
import io.ottla.registry.parse.Parser;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.decode.ByteText;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.registry.Part;
import io.ottla.tools.registry.RegistryClient;
import io.ottla.tools.registry.RemoteSchemas;
import io.ottla.tools.registry.Subjects;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Turns drafts into the records of one topic. */
public final class RecordEncoder {
    private final String topic;
    private final boolean keepsPartition;
    private final boolean keepsTimestamp;
    private final Doubts doubts;
    private final Map<Part, SchemaChoice> choices = new EnumMap<>(Part.class);
    private final Optional<JsonForm> form;

    public RecordEncoder(
            String topic, Arguments options, RegistryClient registry, Parser parser, Consumer<String> warnings) {
        this.topic = topic;
        doubts = new Doubts(options, warnings);
        form = options.matching(AddedOptions.JSON_FORM, "plain|avro", "'plain' or 'avro'")
                .map(name -> JsonForm.valueOf(name.toUpperCase(Locale.ROOT)));
        keepsPartition = options.has(AddedOptions.KEEP_PARTITION);
        keepsTimestamp = options.has(AddedOptions.KEEP_TIMESTAMP);
        RemoteSchemas schemas = new RemoteSchemas(registry, parser);
        for (Part part : Part.values()) {
            choices.put(part, new SchemaChoice(part, topic, options, new Subjects(registry), schemas));
        }
    }

    /** @throws FailedException if the key or the value lacks its schema, or does not fit it */
    public ProducerRecord<byte[], byte[]> encode(Draft draft) {
        return encodeTexts(draft.with(asText(Part.KEY, draft.key(), draft), asText(Part.VALUE, draft.value(), draft)));
    }

    /** Returns the fields of the schema for a part that names none. */
    public List<Field> fieldsOf(Part part) {
        return choices.get(part)
                .choose(Optional.empty())
                .map(chosen -> chosen.encoder().schema().fields(chosen.encoder().message()))
                .orElse(List.of());
    }

    /** A copy from a topic without a schema has its JSON as bytes. */
    private Draft.Content asText(Part part, Draft.Content content, Draft draft) {
        SchemaChoice choice = choices.get(part);
        if (!(content instanceof Draft.Bytes given) || given.bytes() == null || !choice.hasSubject()) {
            return content;
        }
        if (Decoded.framed(part, given.bytes(), new RecordHeaders(draft.headers()))
                        .isEmpty()
                && ByteText.isUtf8(given.bytes())) {
            String json = new String(given.bytes(), StandardCharsets.UTF_8);
            if (fits(json, choice.choose(Optional.empty()).orElseThrow())) {
                return Draft.Text.of(json);
            }
        }
        doubts.raise("a " + part.field() + " was not decoded, and is no JSON that fits the subject '" + choice.subject()
                + "', so consumers may fail at it");
        return content;
    }

    private boolean fits(String json, SchemaChoice.Chosen chosen) {
        try {
            chosen.encoder().write(json, Map.of(), form.orElse(JsonForm.UNSTATED));
            return true;
        } catch (UnencodableException misfit) {
            return false;
        }
    }

    /** Like {@link #encode}, but bytes stay as they are. */
    public ProducerRecord<byte[], byte[]> encodeTexts(Draft draft) {
        Headers headers = new RecordHeaders(draft.headers());
        // A text may go beside an encoded key. With nothing to encode, the subject is more likely missing by mistake.
        boolean hasEncodedKey =
                draft.key() instanceof Draft.Text && choices.get(Part.KEY).hasSubject();
        byte[] key = bytesOf(Part.KEY, draft.key(), true, headers);
        byte[] value = bytesOf(Part.VALUE, draft.value(), hasEncodedKey, headers);
        return new ProducerRecord<>(
                topic,
                keepsPartition ? draft.place().map(Draft.Place::partition).orElse(null) : null,
                keepsTimestamp ? draft.timestampMs().orElse(null) : null,
                key,
                value,
                headers);
    }

    private byte[] bytesOf(Part part, Draft.Content content, boolean mayBePlain, Headers headers) {
        SchemaChoice choice = choices.get(part);
        return switch (content) {
            case Draft.Bytes given -> given.bytes();
            case Draft.Text text ->
                choice.choose(text.named())
                        .map(chosen -> withoutHeader(part, encoded(part, text, chosen), headers))
                        .or(() -> text.plain()
                                .filter(plain -> mayBePlain)
                                .map(plain -> plain.getBytes(StandardCharsets.UTF_8)))
                        .orElseThrow(() -> new FailedException("the " + part.field()
                                + " needs a schema, but the registry has no subject '" + choice.subject()
                                + "'; see 'ottla schemas --help', or name another by --" + part.field() + "-subject"));
        };
    }

    private byte[] encoded(Part part, Draft.Text text, SchemaChoice.Chosen chosen) {
        // A record that names its schema comes from 'consume --decode'.
        JsonForm usual = text.named().isPresent() ? JsonForm.PLAIN : JsonForm.UNSTATED;
        try {
            Written written = chosen.encoder().write(text.json(), text.types(), form.orElse(usual));
            written.doubt()
                    .map(doubt -> "a " + part.field() + " may be misread. " + doubt)
                    .ifPresent(doubts::raise);
            return written.bytes();
        } catch (UnencodableException misfit) {
            throw new FailedException("the " + part.field() + " does not fit " + chosen.title() + ": "
                    + misfit.getMessage() + InputForm.adviceFor(text));
        }
    }

    /**
     * Leaves the schema's name to the record's header, if that has it, so that a key keeps its bytes. Removes a header
     * with another name, since readers would follow it.
     */
    private static byte[] withoutHeader(Part part, byte[] framed, Headers headers) {
        Header header = headers.lastHeader(part.header());
        byte[] name = header == null ? null : header.value();
        if (name != null
                && name.length <= framed.length
                && Arrays.equals(name, 0, name.length, framed, 0, name.length)) {
            return Arrays.copyOfRange(framed, name.length, framed.length);
        }
        headers.remove(part.header());
        return framed;
    }
}
