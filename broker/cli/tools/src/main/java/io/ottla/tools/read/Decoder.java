package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.decode.ByteText;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.registry.LazyRegistry;
import io.ottla.tools.registry.Part;
import io.ottla.tools.registry.RegistryException;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Decodes the keys and values that name a schema. It keeps the last record's, which the filter and the layout both need. */
final class Decoder {
    /** Binary data may look like a schema's id in each record. */
    private static final int WARNINGS_MAX = 5;

    private final LazyRegistry registry;
    private final Consumer<String> warnings;
    private final Map<Part, Optional<Decoded>> ofLatest = new EnumMap<>(Part.class);
    private final Set<String> warned = new HashSet<>();
    private final boolean isWanted;
    private ConsumerRecord<byte[], byte[]> latest;
    private boolean isOn;
    private boolean hasDoubt;

    /** @param isOn false to leave all records as they are */
    Decoder(LazyRegistry registry, boolean isOn, Consumer<String> warnings) {
        this.registry = registry;
        this.isWanted = isOn;
        this.isOn = isOn;
        this.warnings = warnings;
    }

    /** Empty if the part has no schema, or cannot be decoded. */
    Optional<Decoded> decoded(ConsumerRecord<byte[], byte[]> record, Part part) {
        Optional<Framed> framed = isOn ? Decoded.framed(part, part.of(record), record.headers()) : Optional.empty();
        if (framed.isEmpty()) {
            return Optional.empty();
        }
        if (!record.equals(latest)) {
            latest = record;
            ofLatest.clear();
        }
        return ofLatest.computeIfAbsent(part, unused -> decode(record, part, framed.get()));
    }

    ParsedSchema schemaOf(ConsumerRecord<byte[], byte[]> record, Part part, Decoded decoded) {
        try {
            return registry.schemas().find(decoded.pointer(), part.subjectOf(record.topic()));
        } catch (UndecodableException deletedMeanwhile) {
            throw new FailedException(deletedMeanwhile.getMessage());
        }
    }

    /** True if the part seems to name a schema, and stays bytes all the same. */
    boolean hasFailedAt(ConsumerRecord<byte[], byte[]> record, Part part) {
        return isWanted
                && decoded(record, part).isEmpty()
                && Decoded.framed(part, part.of(record), record.headers()).isPresent();
    }

    /** True if a record so far may be decoded wrongly. */
    boolean hasDoubt() {
        return hasDoubt;
    }

    /** Returns the decoded JSON, or else the part's own bytes, which may be null. */
    byte[] bytes(ConsumerRecord<byte[], byte[]> record, Part part) {
        Optional<Decoded> decoded = decoded(record, part);
        return decoded.isPresent() ? decoded.get().json().getBytes(UTF_8) : part.of(record);
    }

    /** Returns the decoded JSON, or else the part as text. Empty for other bytes. */
    Optional<String> text(ConsumerRecord<byte[], byte[]> record, Part part) {
        byte[] bytes = part.of(record);
        if (bytes == null) {
            return Optional.of("null");
        }
        return decoded(record, part)
                .map(Decoded::json)
                .or(() -> ByteText.isUtf8(bytes) ? Optional.of(new String(bytes, UTF_8)) : Optional.empty());
    }

    private Optional<Decoded> decode(ConsumerRecord<byte[], byte[]> record, Part part, Framed framed) {
        if (!hasRegistry(record, part)) {
            return Optional.empty();
        }
        try {
            ParsedSchema schema = registry.schemas().find(framed.pointer(), part.subjectOf(record.topic()));
            Decoded decoded = Decoded.of(framed, schema);
            hasDoubt |= decoded.doubt().isPresent();
            decoded.doubt().ifPresent(doubt -> warn(record, part, "may be decoded wrongly. " + doubt));
            return Optional.of(decoded);
        } catch (UndecodableException undecodable) {
            warn(record, part, "is not decoded: " + undecodable.getMessage());
            return Optional.empty();
        }
    }

    /** A registry that the user has named must respond. The default address is only a guess. */
    private boolean hasRegistry(ConsumerRecord<byte[], byte[]> record, Part part) {
        try {
            registry.client();
        } catch (RegistryException absent) {
            if (registry.isNamed()) {
                throw new FailedException(absent.getMessage() + "; with --raw, no registry is needed");
            }
            isOn = false;
            warn(record, part, "may have a schema, but no record is decoded: " + absent.getMessage());
        }
        return isOn;
    }

    private void warn(ConsumerRecord<byte[], byte[]> record, Part part, String problem) {
        if (warned.size() >= WARNINGS_MAX) {
            return;
        }
        String warning = Decoded.placeOf(record, part) + " " + problem;
        if (warned.add(warning)) {
            warnings.accept(warning);
            if (warned.size() == WARNINGS_MAX) {
                warnings.accept("further warnings about schemas are left out; with --raw, no record is decoded");
            }
        }
    }
}
