package io.ottla.formats.json.link;

import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.pattern.Regex;
import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.InvalidSchemaException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import tools.jackson.databind.JsonNode;

/** Reads the keywords of one subschema by their types. A faulty one is refused in a new schema, and skipped in a stored one. */
final class Keywords {
    private static final BigDecimal COUNT_MAX = BigDecimal.valueOf(Integer.MAX_VALUE);

    private final Linker linker;
    private final Linker.Visit visit;

    Keywords(Linker linker, Linker.Visit visit) {
        this.linker = linker;
        this.visit = visit;
    }

    Draft draft() {
        return visit.place().resource.draft;
    }

    boolean isStrict() {
        return linker.isStrictAt(visit.place());
    }

    void fault(String keyword, String complaint) throws InvalidSchemaException {
        if (isStrict()) {
            throw new InvalidSchemaException("at " + visit.place() + ", '" + keyword + "' " + complaint);
        }
    }

    Optional<JsonNode> any(String keyword) {
        return visit.place().get(keyword);
    }

    Optional<JsonNode> get(String keyword, Predicate<JsonNode> isValid, String expected) throws InvalidSchemaException {
        Optional<JsonNode> value = any(keyword);
        if (value.isPresent() && !isValid.test(value.get())) {
            fault(keyword, "must be " + expected + ", but is " + Printing.excerpt(Printing.compact(value.get())));
            return Optional.empty();
        }
        return value;
    }

    Optional<String> text(String keyword) throws InvalidSchemaException {
        return get(keyword, JsonNode::isString, "a string").map(JsonNode::stringValue);
    }

    /** No string, array or object reaches the largest int, so larger counts mean the same. */
    Optional<Integer> count(String keyword) throws InvalidSchemaException {
        Predicate<JsonNode> isCount = value ->
                value.canConvertToExactIntegral() && value.decimalValue().signum() >= 0;
        return get(keyword, isCount, "a whole number from 0 on")
                .map(value -> value.decimalValue().min(COUNT_MAX).intValue());
    }

    Optional<Node> schema(String keyword) throws InvalidSchemaException {
        return get(keyword, Keywords::isSchema, "a schema").map(this::nodeOf);
    }

    Optional<List<Node>> schemas(String keyword) throws InvalidSchemaException {
        return get(keyword, value -> isListOf(value, Keywords::isSchema), "a list of schemas")
                .map(list -> list.valueStream().map(this::nodeOf).toList());
    }

    /** Returns the valid members of an object. */
    Map<String, JsonNode> members(String keyword, Predicate<JsonNode> isValid, String expected)
            throws InvalidSchemaException {
        Map<String, JsonNode> valid = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> member : get(keyword, JsonNode::isObject, "an object")
                .map(JsonNode::properties)
                .orElse(Set.of())) {
            if (isValid.test(member.getValue())) {
                valid.put(member.getKey(), member.getValue());
            } else {
                fault(keyword, "must have " + expected + " for " + Printing.quoted(member.getKey()));
            }
        }
        return valid;
    }

    Optional<Node> target(String keyword) throws InvalidSchemaException {
        Optional<String> reference = text(keyword);
        return reference.isEmpty() ? Optional.empty() : Optional.of(linker.targetOf(visit, keyword, reference.get()));
    }

    Optional<Regex> regex(String keyword, String source) throws InvalidSchemaException {
        try {
            return Optional.of(linker.regexes().compile(source));
        } catch (PatternSyntaxException malformed) {
            fault(
                    keyword,
                    "has " + Printing.quoted(source) + ", which is no regular expression: "
                            + Printing.excerpt(malformed.getDescription()));
            return Optional.empty();
        }
    }

    Node nodeOf(JsonNode schema) {
        return linker.nodeOf(schema, visit.scope());
    }

    /** Returns a node that has no place in the text. */
    Node nodeOf(Rule rule) {
        linker.count(rule);
        return Node.of(rule);
    }

    static boolean isSchema(JsonNode value) {
        return value.isObject() || value.isBoolean();
    }

    static boolean isNames(JsonNode value) {
        return isListOf(value, JsonNode::isString);
    }

    static boolean isListOf(JsonNode value, Predicate<JsonNode> isValid) {
        return value.isArray() && value.valueStream().allMatch(isValid);
    }
}
