package io.ottla.registry.payload;

import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.parse.Parser;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the keys, or the values, of a topic name a schema of their subject, and if asked that they decode. A
 * soft-deleted version counts, since readers still get it and running producers still use it.
 *
 * <p>It remembers the schemas that it has found, so an instance serves one image and one thread. A record that names
 * the same schema as the one before needs neither a look-up nor memory.
 */
public final class PayloadCheck {
    /** A format's message may quote the record. */
    private static final int CAUSE_LENGTH_MAX = 500;

    /**
     * @param reason completes "record 7 has a value", and says what to do
     * @param isUnknown true if a later image may have the schema
     */
    public record Fault(String reason, boolean isUnknown) {}

    /** @param bytesMax limits the memory for one payload, which compression lets grow past the size of its batch */
    public record Decoding(Parser parser, int bytesMax) {}

    /** @param schema null unless payloads are decoded */
    private record Found(Framed.Pointer pointer, Version version, ParsedSchema schema) {}

    private final Catalog catalog;
    private final SubjectName subject;
    private final Optional<Decoding> decoding;
    private final Map<Framed.Pointer, Found> found = new HashMap<>();
    private final Map<Framed.Pointer, Fault> faults = new HashMap<>();
    /** Null before the first schema is found. */
    private Found last;
    /** Past 1, the found schemas would evict each other, and each record would need a parse. */
    private double shareOfHeap;

    /** @param decoding empty to check only the id */
    public PayloadCheck(Registry registry, SubjectName subject, Optional<Decoding> decoding) {
        this.catalog = registry.catalog();
        this.subject = registry.unalias(subject);
        this.decoding = decoding;
    }

    /**
     * Checks a key or value. The positions of both buffers stay as they are.
     *
     * @param bytes null passes
     * @param header the value of the record's last header for this part; null if it has none
     */
    public Optional<Fault> check(ByteBuffer bytes, ByteBuffer header) {
        if (bytes == null) {
            return Optional.empty();
        }
        if (last == null || !last.pointer().isAtStartOf(header == null ? bytes : header)) {
            Optional<Fault> fault = find(bytes, header);
            if (fault.isPresent()) {
                return fault;
            }
        }
        return decoding.isEmpty() ? Optional.empty() : decode(bytes, header);
    }

    /** Makes the record's schema the {@link #last} one, or tells why that fails. */
    private Optional<Fault> find(ByteBuffer bytes, ByteBuffer header) {
        Optional<Framed.Pointer> named = Framed.takePointer((header == null ? bytes : header).duplicate());
        if (named.isEmpty()) {
            String lack = header == null ? "without a schema id" : "whose header for the schema has no id or GUID";
            return Optional.of(new Fault(lack + ". Write it with a serializer that uses the schema registry", false));
        }
        Framed.Pointer pointer = named.get();
        if (!found.containsKey(pointer) && !faults.containsKey(pointer)) {
            lookUp(pointer);
        }
        last = found.getOrDefault(pointer, last);
        return Optional.ofNullable(faults.get(pointer));
    }

    private void lookUp(Framed.Pointer pointer) {
        Optional<Version> own = pointer.resolve(catalog, subject)
                .filter(version -> version.subject().name().equals(subject.name()));
        if (own.isEmpty()) {
            // The message is the same for an id of another subject, which the producer may have no right to see.
            String reason = "with the schema " + pointer + ", which the subject " + subject + " lacks."
                    + " Register the schema under this subject, in the registry of this cluster";
            faults.put(pointer, new Fault(reason, true));
            return;
        }
        if (decoding.isEmpty()) {
            found.put(pointer, new Found(pointer, own.get(), null));
        } else {
            parse(pointer, own.get(), decoding.get().parser());
        }
    }

    private void parse(Framed.Pointer pointer, Version version, Parser parser) {
        try {
            if (shareOfHeap <= 1) {
                ParsedSchema schema = parser.parse(version, catalog);
                shareOfHeap += parser.shareOf(schema);
                if (shareOfHeap <= 1) {
                    found.put(pointer, new Found(pointer, version, schema));
                    return;
                }
            }
            String reason = "that cannot be checked, since the schemas of its batch do not fit into the heap together."
                    + " Send the records of each version in batches of their own, or give the brokers more heap";
            faults.put(pointer, new Fault(reason, false));
        } catch (InvalidSchemaException invalid) {
            String reason = "that cannot be checked, since the broker cannot parse " + nameOf(version) + ": "
                    + causeOf(invalid) + ". Use another version, or let the topic check only ids";
            faults.put(pointer, new Fault(reason, false));
        }
    }

    private Optional<Fault> decode(ByteBuffer bytes, ByteBuffer header) {
        int bytesMax = decoding.orElseThrow().bytesMax();
        if (bytes.remaining() > bytesMax) {
            String reason = "of " + bytes.remaining() + " bytes, but at most " + bytesMax + " are decoded."
                    + " Send smaller records, or raise the topic's max.message.bytes";
            return Optional.of(new Fault(reason, false));
        }
        try {
            last.schema().check(Framed.of(bytes, header).orElseThrow().payload());
            return Optional.empty();
        } catch (UndecodableException undecodable) {
            String reason = "that does not fit its schema, " + nameOf(last.version()) + ": " + causeOf(undecodable)
                    + ". Write it with the schema that its " + last.pointer() + " names";
            return Optional.of(new Fault(reason, false));
        }
    }

    private static String nameOf(Version version) {
        return "version " + version.number() + " of " + version.subject();
    }

    private static String causeOf(Exception failure) {
        String cause = failure.getMessage();
        return cause.length() > CAUSE_LENGTH_MAX ? cause.substring(0, CAUSE_LENGTH_MAX) + "…" : cause;
    }
}
