package io.ottla.tools.registry;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.VersionKey;
import io.ottla.registry.parse.Parser;
import io.ottla.registry.payload.Framed;
import java.net.HttpURLConnection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Fetches and parses the schemas that records name, with their references, and keeps the latest used. */
public final class RemoteSchemas {
    /** A schema that was missing is asked for again after this time. */
    public static final long MISS_KEPT_MS = 10_000;

    private static final int KEPT_MAX = 1_000;

    /** The subject belongs to it, since each context counts its own ids. */
    private record Wanted(Framed.Pointer pointer, SubjectName subject) {}

    /** Has a schema, or else a problem. */
    private record Kept(ParsedSchema schema, String problem, long sinceMs) {}

    private final Subjects subjects;
    private final Parser parser;
    private final LongSupplier clockMs;
    private final LinkedHashMap<Wanted, Kept> kept = new LinkedHashMap<>();

    public RemoteSchemas(RegistryClient registry, Parser parser, LongSupplier clockMs) {
        this.subjects = new Subjects(registry);
        this.parser = parser;
        this.clockMs = clockMs;
    }

    public RemoteSchemas(RegistryClient registry, Parser parser) {
        this(registry, parser, () -> System.nanoTime() / 1_000_000);
    }

    /** @throws RegistryException if the registry cannot be asked */
    public ParsedSchema find(Framed.Pointer pointer, SubjectName subject) throws UndecodableException {
        Wanted wanted = new Wanted(pointer, subject);
        Kept known = kept.get(wanted);
        if (known == null || (known.schema() == null && clockMs.getAsLong() - known.sinceMs() >= MISS_KEPT_MS)) {
            known = load(wanted);
        }
        kept.putLast(wanted, known);
        if (kept.size() > KEPT_MAX) {
            kept.pollFirstEntry();
        }
        if (known.schema() == null) {
            throw new UndecodableException(known.problem());
        }
        return known.schema();
    }

    private Kept load(Wanted wanted) {
        String name = "the schema with the " + wanted.pointer();
        try {
            JsonFields json = fieldsOf(subjects.ask(wanted.pointer(), wanted.subject()));
            String context = json.values().get("subject") instanceof String subject
                    ? SubjectName.parse(subject).context()
                    : SubjectName.DEFAULT_CONTEXT;
            return new Kept(parser.parse(Schema.in(json), context, this::referenced), null, 0);
        } catch (InvalidSchemaException invalid) {
            return new Kept(null, name + " is invalid: " + invalid.getMessage(), clockMs.getAsLong());
        } catch (IllegalArgumentException | ArithmeticException missing) {
            return new Kept(null, name + " cannot be had: " + missing.getMessage(), clockMs.getAsLong());
        }
    }

    private Optional<Schema> referenced(VersionKey key) {
        RegistryClient.Answer answer = subjects.ask(key);
        return answer.status() == HttpURLConnection.HTTP_NOT_FOUND
                ? Optional.empty()
                : Optional.of(Schema.in(fieldsOf(answer)));
    }

    /** @throws IllegalArgumentException like {@link Schema#in}, if the answer has no schema */
    private static JsonFields fieldsOf(RegistryClient.Answer answer) {
        if (!answer.isOk()) {
            throw new IllegalArgumentException("the registry responds with " + answer.reason());
        }
        return answer.json()
                .orElseThrow(() -> new IllegalArgumentException("the registry's response is no JSON object"));
    }
}
