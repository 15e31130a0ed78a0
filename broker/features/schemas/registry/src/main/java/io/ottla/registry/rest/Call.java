package io.ottla.registry.rest;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.decide.Candidate;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.Reference;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.Subject;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.parse.Parser;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * A request that has found its route, with the image that answers it.
 *
 * @param variables the segments of the path that the route leaves open, by their names
 */
record Call(
        Address address, Map<String, String> variables, String body, Registry registry, Parser parser, Rights rights) {

    Catalog catalog() {
        return registry.catalog();
    }

    /** The subject in the path, or the one that it is an alias of. */
    SubjectName subject(Rights.Operation operation) {
        SubjectName subject = registry.unalias(scope());
        require(operation, subject);
        return subject;
    }

    /** The subject or context in the path; without one, the whole registry. */
    SubjectName scope() {
        return address.subject(variables.getOrDefault("subject", ""));
    }

    boolean mayRead(SubjectName subject) {
        return subject.isContext() || rights.onTopic(Rights.Operation.DESCRIBE, subject.topic());
    }

    /** Any user may read the settings of a context. A change to them needs the right to the cluster. */
    void require(Rights.Operation operation, SubjectName subject) {
        if (subject.isContext()) {
            if (operation != Rights.Operation.DESCRIBE) {
                requireCluster();
            }
        } else if (!rights.onTopic(operation, subject.topic())) {
            throw new Refusal(
                    Reason.FORBIDDEN,
                    "Subject '" + subject + "' needs the right " + operation + " on the topic '" + subject.topic()
                            + "'.");
        }
    }

    void requireCluster() {
        if (!rights.mayAlterCluster()) {
            throw new Refusal(Reason.FORBIDDEN, "This change needs the right ALTER_CONFIGS on the cluster.");
        }
    }

    /** The number of the version in the path; empty for the latest. */
    OptionalInt versionNumber() {
        String text = variables.get("version");
        if (text.equalsIgnoreCase("latest") || text.equals("-1")) {
            return OptionalInt.empty();
        }
        if (!text.matches("[0-9]{1,10}") || Long.parseLong(text) < 1 || Long.parseLong(text) > Integer.MAX_VALUE) {
            throw new Refusal(
                    Reason.INVALID_VERSION,
                    "The specified version '" + text + "' is not a valid version id. Use a number from 1 to "
                            + Integer.MAX_VALUE + ", or \"latest\".");
        }
        return OptionalInt.of(Integer.parseInt(text));
    }

    /** The version in the path. */
    Version version(SubjectName name, boolean alsoDeleted) {
        OptionalInt number = versionNumber();
        Predicate<Version> isShown = version -> alsoDeleted || version.isLive();
        Subject subject = catalog().subject(name);
        Version newest = subject.newestFirst().filter(isShown).findFirst().orElseThrow(() -> Refusal.noSubject(name));
        return number.isEmpty()
                ? subject.latest().orElse(newest)
                : subject.version(number.getAsInt())
                        .filter(isShown)
                        .orElseThrow(() -> Refusal.noVersion(number.getAsInt()));
    }

    /** Counts the values of the body without building them. Parsed, a body of empty objects takes 20 times its size. */
    private int valuesInBody() {
        int values = 0;
        boolean isInString = false;
        for (int i = 0; i < body.length(); i += isInString && body.charAt(i) == '\\' ? 2 : 1) {
            char c = body.charAt(i);
            isInString ^= c == '"';
            values += !isInString && (c == ',' || c == '[' || c == '{') ? 1 : 0;
        }
        return values;
    }

    Map<String, Object> json() {
        if (valuesInBody() > Limits.BODY_VALUES_MAX) {
            throw new Refusal(Reason.TOO_LARGE, "The body has more than " + Limits.BODY_VALUES_MAX + " JSON values.");
        }
        try {
            return Json.object(body.startsWith("\uFEFF") ? body.substring(1) : body);
        } catch (Json.InvalidJsonException invalid) {
            throw new Refusal(
                    Reason.BAD_REQUEST,
                    "The body must be one JSON object, with each name once. A schema in it is a string, so its quotes and line breaks need escapes.");
        }
    }

    /** The schema in the body. The user has to be allowed to read the subjects that it refers to. */
    Schema schemaFor(SubjectName subject, JsonFields json) {
        if (!(json.values().get("schema") instanceof String text) || text.isBlank()) {
            throw Refusal.invalidSchema("the body needs the field \"schema\", with the schema's text as a string");
        }
        Lacking.checkFields(json.values());
        Schema schema;
        try {
            schema = Schema.in(json);
        } catch (IllegalArgumentException | ArithmeticException invalid) {
            throw Refusal.invalidSchema(invalid.getMessage());
        }
        requireReferences(subject, schema);
        return schema;
    }

    void requireReferences(SubjectName subject, Schema schema) {
        schema.references()
                .forEach(reference -> require(
                        Rights.Operation.DESCRIBE,
                        reference.target(subject.context()).subject()));
    }

    Candidate candidateFor(SubjectName subject, Format.Strictness strictness) {
        return Candidate.of(
                subject,
                schemaFor(subject, new JsonFields(json())),
                address.flag("normalize"),
                strictness,
                registry,
                parser);
    }

    /** A version's text in the form that {@code format} names. The stored text serves if there is no such form, or if the user lacks the right to a reference, which a form may include. */
    String textOf(Version version) {
        return textOf(version, address.parameter("format"));
    }

    private String textOf(Version version, Optional<String> form) {
        try {
            return form.isEmpty()
                    ? version.schema().text()
                    : parser.parse(
                                    version.schema(),
                                    version.context(),
                                    key -> catalog().schema(key).filter(found -> mayRead(key.subject())))
                            .textIn(form.get())
                            .orElse(version.schema().text());
        } catch (InvalidSchemaException invalid) {
            return version.schema().text();
        }
    }

    /**
     * The version's text in the form of the request's schema, unless {@code format} names another. Python's client keeps
     * the answer to a registration, and later reads it as the form that it has sent.
     */
    String textLike(Schema sent, Version version) {
        return textOf(version, address.parameter("format").or(() -> parser.formOf(sent)));
    }

    /** With {@code referenceFormat=qualified}, their subjects name the context. */
    private List<Reference> referencesOf(Version version) {
        if (address.parameter("referenceFormat").filter("qualified"::equals).isEmpty()) {
            return version.schema().references();
        }
        return version.schema().references().stream()
                .map(one -> new Reference(
                        one.name(), one.target(version.context()).subject().toString(), one.version()))
                .toList();
    }

    Map<String, Object> describe(Version version) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("subject", version.subject());
        json.put("version", version.number());
        json.put("id", version.id());
        json.put("guid", version.guid());
        version.schema()
                .withText(textOf(version))
                .withReferences(referencesOf(version))
                .putInto(json);
        if (version.isDeleted()) {
            json.put("deleted", true);
        }
        return json;
    }
}
