package io.ottla.registry.parse;

import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Parses schemas of all formats. Stored ones are parsed at their first use. Any thread may use it. */
public final class Parser {

    private static final int KEPT_HASHES = 100_000;

    /** Parsing this many characters takes about as long as one step of a comparison. */
    private static final int CHARACTERS_A_STEP = 10;

    private record Printing(UUID guid, boolean isNormalized) {}

    private final Map<String, Format> formats = new TreeMap<>();
    private final ParsedHeap heap;
    private final Memo<Printing, Integer> hashes = new Memo<>(KEPT_HASHES);

    public Parser(Collection<? extends Format> formats) {
        this(formats, Runtime.getRuntime().maxMemory());
    }

    /** @param heapBytes the whole heap, of which parsed schemas get a share */
    public Parser(Collection<? extends Format> formats, long heapBytes) {
        heap = new ParsedHeap(heapBytes);
        formats.forEach(format -> this.formats.put(format.type(), format));
    }

    public List<String> types() {
        return List.copyOf(formats.keySet());
    }

    /** The form in which a client has sent a schema; empty for the form that is stored. */
    public Optional<String> formOf(Schema sent) {
        return Optional.ofNullable(formats.get(sent.type())).flatMap(format -> format.formOf(sent.text()));
    }

    /**
     * Parses a schema that a client has sent. A lenient parse may take as much heap as a stored schema if the subject has
     * such a one, since that version's producers send it again.
     */
    public ParsedSchema parseNew(Schema schema, SubjectName subject, Catalog catalog, Format.Strictness strictness)
            throws InvalidSchemaException {
        if (schema.text().length() > Limits.TEXT_LENGTH_MAX) {
            throw new TooLargeException("The schema has more than " + Limits.TEXT_LENGTH_MAX + " characters.");
        }
        Job job = new Job(
                formatOf(schema.type()), Imports.sourceOf(schema, subject.context(), catalog::schema), strictness);
        if (strictness == Format.Strictness.STRICT) {
            ReferenceNames.check(schema, subject.context(), catalog::schema);
        }
        Optional<Handle> parsed = heap.parse(job, heap.newBytesMax());
        if (parsed.isEmpty() && strictness == Format.Strictness.LENIENT && hasOversizedVersion(subject, catalog)) {
            parsed = heap.parse(job, heap.storedBytesMax());
        }
        return parsed.orElseThrow(
                () -> new TooLargeException(
                        "The schema and its references need more than " + heap.newBytesMax()
                                + " bytes of heap when they are parsed. Leave out the types that records do not use, or give the brokers more heap."));
    }

    private boolean hasOversizedVersion(SubjectName subject, Catalog catalog) {
        Effort effort = Effort.ofSearch();
        return catalog.subject(subject).newestFirst().anyMatch(version -> {
            effort.spend(Imports.lengthOf(version, catalog) / CHARACTERS_A_STEP);
            try {
                return stored(version.schema(), version.context(), catalog::schema)
                                .bytes()
                        > heap.newBytesMax();
            } catch (InvalidSchemaException invalid) {
                return false;
            }
        });
    }

    public ParsedSchema parse(Version version, Catalog catalog) throws InvalidSchemaException {
        return parse(version.schema(), version.context(), catalog::schema);
    }

    /** Parses one of many versions. It counts the same steps whether or not the result was kept. */
    public ParsedSchema parse(Version version, Catalog catalog, Effort effort) throws InvalidSchemaException {
        effort.spend(Imports.lengthOf(version, catalog) / CHARACTERS_A_STEP);
        return parse(version, catalog);
    }

    /** Parses a schema that a registry has stored. One that is past a limit counts as invalid. */
    public ParsedSchema parse(Schema schema, String context, Imports.Finder finder) throws InvalidSchemaException {
        return stored(schema, context, finder);
    }

    private Handle stored(Schema schema, String context, Imports.Finder finder) throws InvalidSchemaException {
        try {
            Job job = new Job(
                    formatOf(schema.type()), Imports.sourceOf(schema, context, finder), Format.Strictness.LENIENT);
            return heap.parse(job, heap.storedBytesMax())
                    .orElseThrow(() -> new InvalidSchemaException("it needs more than " + heap.storedBytesMax()
                            + " bytes of heap when it is parsed. Raise OTTLA_HEAP."));
        } catch (TooLargeException tooLarge) {
            throw new InvalidSchemaException(tooLarge.getMessage());
        }
    }

    /** The part of the room for stored schemas that a result of this parser takes. Up to 1, several fit together. */
    public double shareOf(ParsedSchema schema) {
        return (double) ((Handle) schema).bytes() / heap.storedBytesMax();
    }

    /** Tells if a stored version, parsed and printed again, is {@code text}. Another registry may have printed it. */
    public boolean printsAs(Version version, Catalog catalog, String text, boolean isNormalized, Effort effort) {
        Printing printing = new Printing(version.guid(), isNormalized);
        if (hashes.find(printing).filter(hash -> hash != text.hashCode()).isPresent()) {
            return false;
        }
        try {
            ParsedSchema schema = parse(version, catalog, effort);
            String printed = isNormalized ? schema.normalizedText() : schema.text();
            hashes.put(printing, printed.hashCode());
            return printed.equals(text);
        } catch (InvalidSchemaException invalid) {
            return false;
        }
    }

    private Format formatOf(String type) throws InvalidSchemaException {
        if (!formats.containsKey(type)) {
            throw new InvalidSchemaException(
                    "its schemaType is '" + type + "', and not one of " + String.join(", ", types()));
        }
        return formats.get(type);
    }
}
