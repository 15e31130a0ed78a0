package io.ottla.formats.json.link;

import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Measure;
import io.ottla.formats.json.model.Measure.End;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.pattern.Regex;
import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Turns the keywords of one subschema into rules. Annotations, {@code format} among them, and unknown keywords give none. */
final class RuleReader {
    private final Keywords keywords;
    private final List<Rule> rules = new ArrayList<>();

    /** The subschemas that a value must pass too. */
    private final List<Node> parts = new ArrayList<>();

    RuleReader(Keywords keywords) {
        this.keywords = keywords;
    }

    List<Rule> read() throws InvalidSchemaException {
        checkDraftAndDefinitions();
        keywords.target("$ref").ifPresent(parts::add);
        if (parts.isEmpty() || !keywords.draft().refStandsAlone()) {
            keywords.target("$recursiveRef").ifPresent(parts::add);
            keywords.target("$dynamicRef").ifPresent(parts::add);
            readTypes();
            readScalars();
            readBounds(End.LOWER, "exclusiveMinimum");
            readBounds(End.UPPER, "exclusiveMaximum");
            readItems();
            readProperties();
            readDependencies();
            readCombinations();
        }
        if (!parts.isEmpty()) {
            rules.add(new Rule.AllOf(List.copyOf(parts)));
        }
        return rules;
    }

    private void checkDraftAndDefinitions() throws InvalidSchemaException {
        Optional<String> draft = keywords.text("$schema");
        if (draft.isPresent() && Draft.at(draft.get()).isEmpty()) {
            keywords.fault(
                    "$schema",
                    "is " + Printing.quoted(draft.get()) + ", which is none of the drafts 4, 6, 7, 2019-09 and 2020-12."
                            + " The registry loads nothing from a network or a file");
        }
        if (keywords.isStrict()) {
            // Another schema may import a definition that this one does not use.
            Stream.of("definitions", "$defs")
                    .flatMap(keyword -> keywords.any(keyword).filter(JsonNode::isObject).stream())
                    .flatMap(JsonNode::valueStream)
                    .filter(JsonNode::isObject)
                    .forEach(keywords::nodeOf);
        }
    }

    private void readTypes() throws InvalidSchemaException {
        Predicate<JsonNode> isName =
                name -> name.isString() && !Kind.named(name.stringValue()).isEmpty();
        keywords.get(
                        "type",
                        type -> isName.test(type) || (Keywords.isListOf(type, isName) && !type.isEmpty()),
                        "null, boolean, integer, number, string, array or object in quotes, or a list of those")
                .ifPresent(type -> {
                    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
                    (type.isArray() ? type.valueStream() : Stream.of(type))
                            .forEach(name -> kinds.addAll(Kind.named(name.stringValue())));
                    rules.add(new Rule.Types(kinds));
                });
    }

    private void readScalars() throws InvalidSchemaException {
        keywords.any("const").ifPresent(value -> addValues(List.of(value)));
        keywords.get("enum", JsonNode::isArray, "a list").ifPresent(this::addValues);
        keywords.get(
                        "multipleOf",
                        value -> value.isNumber() && value.decimalValue().signum() > 0,
                        "a number above 0")
                .ifPresent(divisor -> rules.add(new Rule.MultipleOf(divisor.decimalValue())));
        Optional<String> pattern = keywords.text("pattern");
        if (pattern.isPresent()) {
            keywords.regex("pattern", pattern.get()).ifPresent(regex -> rules.add(new Rule.Matches(regex)));
        }
    }

    private void addValues(Iterable<JsonNode> values) {
        Map<String, JsonNode> byText = new LinkedHashMap<>();
        values.forEach(value -> byText.put(Printing.canonical(value), value));
        rules.add(new Rule.Values(byText));
    }

    /** Draft 4 makes a bound exclusive with a boolean, and later drafts give a number. Both are taken in all drafts. */
    private void readBounds(End end, String exclusiveKeyword) throws InvalidSchemaException {
        Optional<JsonNode> exclusive =
                keywords.get(exclusiveKeyword, value -> value.isNumber() || value.isBoolean(), "a number");
        boolean isExclusive = exclusive.filter(flag -> flag.booleanValue(false)).isPresent();
        keywords.get(Measure.VALUE.keyword(end), JsonNode::isNumber, "a number")
                .ifPresent(limit -> rules.add(new Rule.Bound(Measure.VALUE, end, limit.decimalValue(), isExclusive)));
        exclusive
                .filter(JsonNode::isNumber)
                .ifPresent(limit -> rules.add(new Rule.Bound(Measure.VALUE, end, limit.decimalValue(), true)));
        for (Measure measure : List.of(Measure.LENGTH, Measure.ITEMS, Measure.PROPERTIES)) {
            keywords.count(measure.keyword(end)).ifPresent(count -> rules.add(Rule.Bound.ofCount(measure, end, count)));
        }
    }

    private void readItems() throws InvalidSchemaException {
        boolean isOldTuple = keywords.any("items").filter(JsonNode::isArray).isPresent();
        if (isOldTuple && keywords.draft() == Draft.V2020) {
            keywords.fault("items", "must be a schema. In draft 2020-12, the list is named 'prefixItems'");
        }
        List<Node> first =
                keywords.schemas(isOldTuple ? "items" : "prefixItems").orElse(List.of());
        Optional<Node> rest = keywords.schema(isOldTuple ? "additionalItems" : "items");
        if (!first.isEmpty() || rest.isPresent()) {
            rules.add(new Rule.Items(first, rest));
        }
        int min = keywords.count("minContains").orElse(1);
        int max = keywords.count("maxContains").orElse(Integer.MAX_VALUE);
        keywords.schema("contains").ifPresent(item -> rules.add(new Rule.Contains(item, min, max)));
        keywords.get("uniqueItems", JsonNode::isBoolean, "true or false")
                .filter(flag -> flag.booleanValue(false))
                .ifPresent(unique -> rules.add(new Rule.UniqueItems()));
        keywords.schema("unevaluatedItems").ifPresent(node -> rules.add(new Rule.Unevaluated(Kind.ARRAY, node)));
    }

    private void readProperties() throws InvalidSchemaException {
        SortedMap<String, Node> named = new TreeMap<>();
        keywords.members("properties", Keywords::isSchema, "a schema")
                .forEach((name, schema) -> named.put(name, keywords.nodeOf(schema)));
        Optional<Node> others = keywords.schema("additionalProperties");
        SortedMap<Regex, Node> patterns = new TreeMap<>();
        for (Map.Entry<String, JsonNode> member : keywords.members("patternProperties", Keywords::isSchema, "a schema")
                .entrySet()) {
            Optional<Regex> regex = keywords.regex("patternProperties", member.getKey());
            regex.ifPresent(pattern -> patterns.put(pattern, keywords.nodeOf(member.getValue())));
            // Without this pattern, it is unknown which properties are additional.
            others = regex.isPresent() ? others : Optional.empty();
        }
        if (!named.isEmpty() || !patterns.isEmpty() || others.isPresent()) {
            rules.add(new Rule.Properties(named, patterns, others));
        }
        keywords.get("required", Keywords::isNames, "a list of names, next to 'properties'")
                .filter(names -> !names.isEmpty())
                .ifPresent(names -> rules.add(required(names, named)));
        keywords.schema("propertyNames").ifPresent(node -> rules.add(new Rule.PropertyNames(node)));
        keywords.schema("unevaluatedProperties").ifPresent(node -> rules.add(new Rule.Unevaluated(Kind.OBJECT, node)));
    }

    private static Rule required(JsonNode names, Map<String, Node> declared) {
        Set<String> set = new LinkedHashSet<>();
        names.forEach(name -> set.add(name.stringValue()));
        return new Rule.Required(set, declared);
    }

    private void readDependencies() throws InvalidSchemaException {
        Predicate<JsonNode> isEither = value -> Keywords.isNames(value) || Keywords.isSchema(value);
        addDependencies(keywords.members("dependencies", isEither, "a schema or a list of names"));
        addDependencies(keywords.members("dependentRequired", Keywords::isNames, "a list of names"));
        addDependencies(keywords.members("dependentSchemas", Keywords::isSchema, "a schema"));
    }

    private void addDependencies(Map<String, JsonNode> demands) {
        new TreeMap<>(demands).forEach((name, demand) -> {
            Node test = Node.of(new Rule.Types(Set.of(Kind.OBJECT)), new Rule.Required(Set.of(name), Map.of()));
            Node then = demand.isArray() ? keywords.nodeOf(required(demand, Map.of())) : keywords.nodeOf(demand);
            parts.add(keywords.nodeOf(new Rule.Conditional(test, then, Node.ANY, Optional.of(name))));
        });
    }

    private void readCombinations() throws InvalidSchemaException {
        keywords.schemas("allOf").ifPresent(parts::addAll);
        for (String keyword : List.of("anyOf", "oneOf")) {
            Optional<List<Node>> branches = keywords.schemas(keyword);
            if (branches.filter(List::isEmpty).isPresent()) {
                keywords.fault(keyword, "must have at least one schema");
            } else {
                branches.ifPresent(list -> rules.add(new Rule.Union(list, keyword.equals("oneOf"))));
            }
        }
        if (keywords.any("not").filter(RuleReader::isTrue).isPresent()) {
            parts.add(Node.NEVER);
        } else {
            keywords.schema("not").ifPresent(node -> rules.add(new Rule.Not(node)));
        }
        Optional<Node> test = keywords.schema("if");
        if (test.isPresent()) {
            Node then = keywords.schema("then").orElse(Node.ANY);
            Node otherwise = keywords.schema("else").orElse(Node.ANY);
            rules.add(new Rule.Conditional(test.get(), then, otherwise, Optional.empty()));
        }
    }

    private static boolean isTrue(JsonNode schema) {
        return schema.booleanValue(false) || (schema.isObject() && schema.isEmpty());
    }
}
