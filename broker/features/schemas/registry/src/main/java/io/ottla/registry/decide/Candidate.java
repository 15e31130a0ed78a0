package io.ottla.registry.decide;

import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.Contract;
import io.ottla.registry.image.Reference;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.parse.Parser;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A schema that a client has sent for a subject, parsed.
 *
 * @param schema has the text as its format prints it, and references to fixed versions
 */
public record Candidate(SubjectName subject, Schema schema, ParsedSchema parsed, boolean isNormalized) {
    /** The version in a reference that stands for the latest one. */
    private static final int LATEST = -1;

    /**
     * Finds the candidate among its subject's versions: the newest live one, or else the newest deleted one. Without a
     * contract of its own, it matches a version with any.
     */
    public Optional<Version> findIn(Catalog catalog, Parser parser, boolean alsoDeleted) {
        Optional<Version> live = findAmong(Version::isLive, catalog, parser);
        return alsoDeleted ? live.or(() -> findAmong(Version::isDeleted, catalog, parser)) : live;
    }

    private Optional<Version> findAmong(Predicate<Version> wanted, Catalog catalog, Parser parser) {
        return findAmong(catalog.subject(subject).newestFirst().filter(wanted).toList(), catalog, parser);
    }

    /** Finds a version with this schema. The same text counts first, then the same printing, then another's order. */
    Optional<Version> findAmong(List<Version> all, Catalog catalog, Parser parser) {
        List<Version> versions = all.stream().filter(this::agreesBesidesText).toList();
        if (versions.isEmpty()) {
            return Optional.empty();
        }
        Effort effort = Effort.ofSearch();
        Function<String, Stream<Version>> printedAs = text ->
                versions.stream().filter(version -> parser.printsAs(version, catalog, text, isNormalized, effort));
        return versions.stream()
                .filter(version -> version.schema().text().equals(schema.text()))
                .findFirst()
                .or(() -> printedAs.apply(print(parsed)).findFirst())
                .or(() -> reordered(catalog, parser)
                        .map(this::print)
                        .flatMap(text -> firstReordered(printedAs.apply(text), text)));
    }

    /** Skips the versions that only Ottla can have printed, since their order is their author's. */
    private Optional<Version> firstReordered(Stream<Version> versions, String printed) {
        boolean othersPrintAlike = isNormalized || parsed.reorderedText().equals(printed);
        return versions.filter(
                        version -> othersPrintAlike || !version.schema().text().equals(printed))
                .findFirst();
    }

    private Optional<ParsedSchema> reordered(Catalog catalog, Parser parser) {
        String text = parsed.reorderedText();
        try {
            return text.equals(parsed.text())
                    ? Optional.empty()
                    : Optional.of(parser.parse(schema.withText(text), subject.context(), catalog::schema));
        } catch (InvalidSchemaException pastLimit) {
            return Optional.empty();
        }
    }

    private String print(ParsedSchema any) {
        return isNormalized ? any.normalizedText() : any.text();
    }

    private boolean agreesBesidesText(Version version) {
        Schema stored = version.schema();
        Contract sent = schema.contract().orElse(stored.contract());
        return stored.type().equals(schema.type())
                && (isNormalized ? sorted(stored.references()) : stored.references()).equals(schema.references())
                && (sent.meansTheSameAs(stored.contract())
                        || sent.meansTheSameAs(stored.contract().withoutVersionNumber()));
    }

    /**
     * Parses what a client has sent.
     *
     * @param normalize the request's wish. The subject's settings may ask for it too
     */
    public static Candidate of(
            SubjectName subject,
            Schema sent,
            boolean normalize,
            Format.Strictness strictness,
            Registry registry,
            Parser parser) {
        boolean isNormalized = normalize || registry.configFor(subject).normalizes();
        if (sent.references().size() > Limits.IMPORTS_MAX) {
            throw new Refusal(Reason.TOO_LARGE, "The schema has more than " + Limits.IMPORTS_MAX + " references.");
        }
        Refusal.ifTooLong(
                "The names of the schema's references",
                sent.references().stream().map(Reference::name).collect(Collectors.joining()));
        List<Reference> references = sent.references().stream()
                .map(reference -> fixed(reference, subject.context(), registry.catalog()))
                .toList();
        if (references.stream().map(Reference::name).distinct().count()
                < references.stream().distinct().count()) {
            throw Refusal.invalidSchema("two of its references have the same name");
        }
        Schema schema = sent.withReferences(isNormalized ? sorted(references) : references);
        try {
            ParsedSchema parsed = parser.parseNew(schema, subject, registry.catalog(), strictness);
            return new Candidate(
                    subject,
                    schema.withText(isNormalized ? parsed.normalizedText() : parsed.storedText()),
                    parsed,
                    isNormalized);
        } catch (InvalidSchemaException invalid) {
            throw Refusal.invalidSchema(invalid.getMessage());
        }
    }

    private static Reference fixed(Reference reference, String context, Catalog catalog) {
        if (reference.version() != LATEST) {
            return reference;
        }
        SubjectName target = reference.target(context).subject();
        Version latest = catalog.subject(target)
                .latest()
                .orElseThrow(() -> Refusal.invalidSchema("its reference '" + reference.name() + "' names subject '"
                        + target + "', which has no version"));
        return new Reference(reference.name(), reference.subject(), latest.number());
    }

    private static List<Reference> sorted(List<Reference> references) {
        return references.stream()
                .distinct()
                .sorted(Comparator.comparing(Reference::name))
                .toList();
    }

    /** The contract that it would be stored with. A part that it lacks comes from the latest version. */
    Contract contractIn(Registry registry) {
        Contract inherited = registry.catalog()
                .subject(subject)
                .latest()
                .map(latest -> latest.schema().contract().withoutVersionNumber())
                .orElse(Contract.NONE);
        return registry.configFor(subject).complete(schema.contract().orElse(inherited));
    }

    Candidate withContract(Contract contract) {
        return new Candidate(subject, schema.withContract(contract), parsed, isNormalized);
    }
}
