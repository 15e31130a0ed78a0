package io.ottla.broker.console.schema;

import io.ottla.broker.console.request.EncodingParameters;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.format.Written;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.image.VersionKey;
import io.ottla.registry.payload.Encoder;
import io.ottla.registry.payload.Framed;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Turns the JSON of a key and a value into the bytes of their schemas. Made for one request, with these parameters:
 *
 * <ul>
 *   <li>{@code encode} for each part that has the subject {@code TOPIC-key} or {@code TOPIC-value}
 *   <li>{@code keySubject} and {@code valueSubject} to encode that part by any subject
 *   <li>{@code keyVersion} and {@code valueVersion}, in place of the latest version
 *   <li>{@code keyMessage} and {@code valueMessage}, in place of the first message of a Protobuf file
 * </ul>
 *
 * @param doubts gets a warning for each part that a consumer may read in another way than it was meant
 */
public record RecordEncoder(SchemaSight sight, Query query, Consumer<String> doubts) {
    private static final int MESSAGES_MAX = 200;
    private static final int SAMPLES_MAX = 20;

    /** Parsed JSON can take twenty times its size in heap. */
    private static final int JSON_BYTES_MAX = 2 << 20;

    /** Lists the subjects of a topic, each with the messages of its latest version, and samples of the first ones. */
    public static JsonObject choicesOf(SchemaSight sight, String topic) {
        Catalog catalog = sight.schemas().known().catalog();
        List<Version> latest = new SubjectPages(sight)
                .ofTopic(topic).stream()
                        .flatMap(name -> catalog.subject(SubjectName.parse(name)).latest().stream())
                        .toList();
        return new JsonObject().put("encodings", latest, version -> choiceOf(sight, version, catalog));
    }

    private static JsonObject choiceOf(SchemaSight sight, Version version, Catalog catalog) {
        JsonObject choice = SubjectPages.placeOf(version);
        try {
            ParsedSchema schema = sight.schemas().parser().parse(version, catalog);
            List<String> messages =
                    schema.messages().stream().limit(MESSAGES_MAX).toList();
            return choice.putTexts("messages", messages).putTexts("samples", samplesOf(sight, version, catalog));
        } catch (InvalidSchemaException reportedWhenSending) {
            return choice.putTexts("messages", List.of()).putTexts("samples", List.of());
        }
    }

    /** A sample has the fields of references too. So there is none unless the user may see all of them. */
    private static List<String> samplesOf(SchemaSight sight, Version version, Catalog catalog) {
        try {
            ParsedSchema schema = sight.schemas()
                    .parser()
                    .parse(
                            version.schema(),
                            version.context(),
                            key -> catalog.schema(key).filter(found -> sight.sees(key.subject())));
            List<String> messages = schema.messages();
            Stream<Optional<String>> sampled = messages.isEmpty()
                    ? Stream.of(Optional.empty())
                    : messages.stream().limit(SAMPLES_MAX).map(Optional::of);
            return sampled.map(message -> schema.sample(message).orElse("")).toList();
        } catch (InvalidSchemaException hiddenReference) {
            return List.of();
        }
    }

    public BatchRecord encode(String topic, BatchRecord typed) throws Refusal {
        Catalog catalog = sight.latest().orElseGet(sight.schemas()::known).catalog();
        Optional<Version> ofKey = versionOf("key", SubjectName.ofTopic(topic, true), catalog);
        Optional<Version> ofValue = versionOf("value", SubjectName.ofTopic(topic, false), catalog);
        if (ofKey.isEmpty() && ofValue.isEmpty()) {
            throw Refusal.notFound("Nothing was sent: there is no subject " + topic + "-value or " + topic + "-key");
        }
        // Consumers would prefer the schema of such a header to the id before the payload.
        List<RecordHeader> headers = typed.headers().stream()
                .filter(header -> ofKey.isEmpty() || !header.key().equals(Framed.KEY_HEADER))
                .filter(header -> ofValue.isEmpty() || !header.key().equals(Framed.VALUE_HEADER))
                .toList();
        return new BatchRecord(
                0,
                0,
                encoded("key", typed.key(), ofKey, catalog),
                encoded("value", typed.value(), ofValue, catalog),
                headers);
    }

    /** Empty if the part stays as it is. */
    private Optional<Version> versionOf(String part, SubjectName usual, Catalog catalog) throws Refusal {
        SubjectName name = query.has(part + "Subject") ? SubjectName.parse(query.text(part + "Subject")) : usual;
        sight.require(name);
        if (!EncodingParameters.choose(query, part)) {
            return query.flag("encode") ? catalog.subject(name).latest() : Optional.empty();
        }
        if (query.has(part + "Version")) {
            VersionKey key = new VersionKey(name, query.number(part + "Version", 0, Integer.MAX_VALUE));
            return Optional.of(catalog.version(key).orElseThrow(() -> Refusal.notFound("there is no " + key)));
        }
        return Optional.of(catalog.subject(name)
                .latest()
                .orElseThrow(() -> Refusal.notFound("there is no subject '" + name + "'")));
    }

    private ByteBuffer encoded(String part, ByteBuffer json, Optional<Version> version, Catalog catalog)
            throws Refusal {
        if (json == null || version.isEmpty()) {
            return json;
        }
        if (json.remaining() > JSON_BYTES_MAX) {
            throw new Refusal(413, "the console encodes at most " + JSON_BYTES_MAX + " bytes of JSON");
        }
        Optional<String> message = query.texts(part + "Message").stream().findFirst();
        sight.decoding().acquireUninterruptibly();
        try {
            String text = StandardCharsets.UTF_8.newDecoder().decode(json).toString();
            ParsedSchema schema = sight.schemas().parser().parse(version.get(), catalog);
            Written written = new Encoder(version.get().id(), schema, message).write(text, Map.of(), JsonForm.UNSTATED);
            written.doubt().ifPresent(doubt -> doubts.accept("The " + part + " may be misread. " + doubt));
            return ByteBuffer.wrap(written.bytes());
        } catch (CharacterCodingException notText) {
            throw new Refusal(Refusal.BAD_MESSAGE, "Nothing was sent: the " + part + " must be JSON in UTF-8");
        } catch (InvalidSchemaException | UnencodableException misfit) {
            throw new Refusal(
                    Refusal.BAD_MESSAGE,
                    "Nothing was sent: the " + part + " does not fit "
                            + version.get().key() + ": " + misfit.getMessage());
        } finally {
            sight.decoding().release();
        }
    }
}
