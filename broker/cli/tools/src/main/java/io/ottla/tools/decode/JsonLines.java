package io.ottla.tools.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.option.WrongUseException;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.registry.Part;
import io.ottla.tools.registry.RegistryException;
import io.ottla.tools.registry.RemoteSchemas;
import java.io.PrintStream;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.MessageFormatter;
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
        ByteText text = new ByteText();
        JsonLine line = new JsonLine(text);
        line.begin(record);
        RegistryException failure = null;
        for (Part part : Part.values()) {
            byte[] bytes = part.of(record);
            try {
                if (failure == null && bytes != null) {
                    add(line, record, part);
                } else {
                    line.bytes(part.field(), bytes);
                }
            } catch (UndecodableException undecodable) {
                line.base64(part.field(), bytes);
                warnings.accept(Decoded.placeOf(record, part) + " is not decoded: " + undecodable.getMessage());
            } catch (RegistryException unusable) {
                line.base64(part.field(), bytes);
                failure = unusable;
            }
        }
        line.end(record.headers());
        output.writeBytes(text.drain().getBytes(UTF_8));
        if (failure != null) {
            throw failure;
        }
    }

    private void add(JsonLine line, ConsumerRecord<byte[], byte[]> record, Part part) throws UndecodableException {
        if (deserializers.containsKey(part)) {
            addDeserialized(line, record, part);
            return;
        }
        Optional<Framed> framed = Decoded.framed(part, part.of(record), record.headers());
        if (framed.isEmpty()) {
            line.bytes(part.field(), part.of(record));
            return;
        }
        Decoded decoded =
                Decoded.of(framed.get(), schemas.find(framed.get().pointer(), part.subjectOf(record.topic())));
        decoded.doubt()
                .ifPresent(
                        doubt -> warnings.accept(Decoded.placeOf(record, part) + " may be decoded wrongly. " + doubt));
        line.decoded(part.field(), decoded);
    }

    private void addDeserialized(JsonLine line, ConsumerRecord<byte[], byte[]> record, Part part)
            throws UndecodableException {
        try {
            Object value = deserializers.get(part).deserialize(record.topic(), record.headers(), part.of(record));
            if (value instanceof byte[] raw) {
                line.bytes(part.field(), raw);
            } else {
                line.value(part.field(), value);
            }
        } catch (KafkaException refused) {
            throw new UndecodableException(refused.getMessage());
        }
    }

    @Override
    public void close() {
        deserializers.values().forEach(Deserializer::close);
    }
}
