package io.ottla.tools.decode;

import io.ottla.schemas.format.ParsedSchema;
import io.ottla.schemas.format.UndecodableException;
import io.ottla.schemas.payload.Framed;
import io.ottla.storage.json.CompactJson;
import io.ottla.tools.command.WrongUseException;
import io.ottla.tools.registry.Part;
import io.ottla.tools.registry.RegistryException;
import io.ottla.tools.registry.RemoteSchemas;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.MessageFormatter;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.utils.Utils;

/** Prints each record as one line of JSON, in UTF-8. Kafka's tool creates it, and {@link #use} completes it. */
public final class JsonLines implements MessageFormatter {
    private final Map<Part, Deserializer<?>> deserializers = new EnumMap<>(Part.class);
    private Map<String, ?> settings = Map.of();
    private RemoteSchemas schemas;
    private Consumer<String> warnings;

    @Override
    public void configure(Map<String, ?> given) {
        settings = given;
    }

    /** The formatter's properties. */
    Map<String, ?> settings() {
        return settings;
    }

    /** @param warned gets the reason for each key or value that is in doubt, or stays bytes in spite of its schema or deserializer */
    void use(RemoteSchemas found, Consumer<String> warned) {
        schemas = found;
        warnings = warned;
        for (Part part : Part.values()) {
            if (settings.get(part.field() + ".deserializer") instanceof String name) {
                deserializers.put(part, deserializer(name, part));
            }
        }
    }

    private Deserializer<?> deserializer(String name, Part part) {
        String prefix = part.field() + ".deserializer.";
        try {
            Deserializer<?> deserializer = Utils.newInstance(name, Deserializer.class);
            deserializer.configure(Utils.entriesWithPrefix(settings, prefix), part == Part.KEY);
            return deserializer;
        } catch (ClassNotFoundException | ClassCastException missing) {
            throw new WrongUseException("there is no deserializer " + name);
        }
    }

    /** Prints the record even if the registry fails: the tool commits its offset, so a group would never see it again. */
    @Override
    public void writeTo(ConsumerRecord<byte[], byte[]> record, PrintStream output) {
        StringJoiner line = new StringJoiner(",", "{", "}\n")
                .add(field("topic", record.topic()))
                .add(field("partition", record.partition()))
                .add(field("offset", record.offset()))
                .add(field("timestamp", record.timestamp()));
        RegistryException failure = null;
        for (Part part : Part.values()) {
            byte[] bytes = part == Part.KEY ? record.key() : record.value();
            try {
                line.add(failure == null ? fieldsOf(record, part, bytes) : textOrBase64(part.field(), bytes));
            } catch (UndecodableException undecodable) {
                line.add(base64(part.field(), bytes));
                warn(record, part, "is not decoded: " + undecodable.getMessage());
            } catch (RegistryException unusable) {
                line.add(base64(part.field(), bytes));
                failure = unusable;
            }
        }
        output.writeBytes(line.add(headersOf(record)).toString().getBytes(StandardCharsets.UTF_8));
        if (failure != null) {
            throw failure;
        }
    }

    private void warn(ConsumerRecord<byte[], byte[]> record, Part part, String problem) {
        warnings.accept("the " + part.field() + " at offset " + record.offset() + " of " + record.topic() + "-"
                + record.partition() + " " + problem);
    }

    private String fieldsOf(ConsumerRecord<byte[], byte[]> record, Part part, byte[] bytes)
            throws UndecodableException {
        if (bytes == null) {
            return field(part.field(), null);
        }
        if (deserializers.containsKey(part)) {
            return deserialized(record, part, bytes);
        }
        Header header = record.headers().lastHeader(part.header());
        Optional<Framed> framed = Framed.of(
                ByteBuffer.wrap(bytes),
                header == null || header.value() == null ? null : ByteBuffer.wrap(header.value()));
        if (framed.isEmpty()) {
            return textOrBase64(part.field(), bytes);
        }
        ParsedSchema schema = schemas.find(framed.get().pointer(), part.subjectOf(record.topic()));
        String json = schema.toJson(framed.get().payload());
        schema.doubtAbout(framed.get().payload())
                .ifPresent(doubt -> warn(record, part, "may be decoded wrongly. " + doubt));
        String name = switch (framed.get().pointer()) {
            case Framed.Id id -> field(part.field() + "SchemaId", id.id());
            case Framed.Guid guid -> field(part.field() + "SchemaGuid", guid.guid());
        };
        Map<String, String> types = schema.typesIn(framed.get().payload());
        return CompactJson.of(part.field()) + ":" + json + "," + name
                + (types.isEmpty() ? "" : "," + field(part.field() + "Types", types));
    }

    private String deserialized(ConsumerRecord<byte[], byte[]> record, Part part, byte[] bytes)
            throws UndecodableException {
        try {
            Object value = deserializers.get(part).deserialize(record.topic(), record.headers(), bytes);
            return value instanceof byte[] raw ? textOrBase64(part.field(), raw) : field(part.field(), value);
        } catch (KafkaException refused) {
            throw new UndecodableException(refused.getMessage());
        }
    }

    private static String headersOf(ConsumerRecord<byte[], byte[]> record) {
        StringJoiner headers = new StringJoiner(",", "\"headers\":[", "]");
        for (Header header : record.headers()) {
            headers.add("{" + field("key", header.key()) + "," + textOrBase64("value", header.value()) + "}");
        }
        return headers.toString();
    }

    private static String textOrBase64(String name, byte[] bytes) {
        try {
            return field(
                    name,
                    bytes == null ? null : StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)));
        } catch (CharacterCodingException binary) {
            return base64(name, bytes);
        }
    }

    private static String base64(String name, byte[] bytes) {
        return field(name + "Base64", Base64.getEncoder().encodeToString(bytes));
    }

    private static String field(String name, Object value) {
        return CompactJson.of(name) + ":" + CompactJson.of(value);
    }

    @Override
    public void close() {
        deserializers.values().forEach(Deserializer::close);
    }
}
