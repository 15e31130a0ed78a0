package io.ottla.formats.json.check;

import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Measure;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.pattern.Regex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Divides the rules of a node into a schema for networknt and {@linkplain ExactCheck exact checks}. */
final class Rendering {
    private static final int LOOKUPS_A_STEP = 8;
    private static final int NAME_CHARACTERS_A_LOOKUP = 32;

    /** A missing property costs an error. */
    private static final int LOOKUPS_OF_REQUIRED = 4;

    private final ObjectNode schema = JsonNodeFactory.instance.objectNode();
    private final List<ExactCheck> checks = new ArrayList<>();
    private final List<Regex> namePatterns = new ArrayList<>();
    private final Function<Node, JsonNode> gates;
    private long lookups;

    Rendering(Node node, Function<Node, JsonNode> gates) {
        this.gates = gates;
        node.rules().forEach(this::add);
    }

    JsonNode schema() {
        return schema;
    }

    List<ExactCheck> checks() {
        return checks;
    }

    List<Regex> namePatterns() {
        return namePatterns;
    }

    /** The work of networknt for one value, without that behind the gates. */
    long steps() {
        return lookups / LOOKUPS_A_STEP;
    }

    private void add(Rule rule) {
        switch (rule) {
            case Rule.Types types -> addTypes(types.kinds());
            case Rule.Values values -> checks.add(ExactCheck.of(values));
            case Rule.Bound bound -> addBound(bound);
            case Rule.MultipleOf multiple -> checks.add(ExactCheck.of(multiple));
            case Rule.Matches matches -> checks.add(ExactCheck.of(matches.regex()));
            case Rule.UniqueItems unique -> checks.add(ExactCheck.uniqueItems());
            case Rule.Items items -> {
                putList("prefixItems", items.first());
                items.rest().ifPresent(rest -> put("items", rest));
            }
            case Rule.Contains contains -> {
                put("contains", contains.item());
                schema.put("minContains", contains.min()).put("maxContains", contains.max());
            }
            case Rule.Properties properties -> addProperties(properties);
            case Rule.Required required -> {
                required.names().forEach(schema.putArray("required")::add);
                required.names().forEach(name -> lookups += LOOKUPS_OF_REQUIRED * lookupsOf(name));
            }
            case Rule.PropertyNames names -> put("propertyNames", names.name());
            case Rule.Unevaluated unevaluated -> put(unevaluated.keyword(), unevaluated.rest());
            case Rule.AllOf all -> putList("allOf", all.parts());
            case Rule.Not not -> put("not", not.refused());
            case Rule.Union union -> putList(union.keyword(), union.branches());
            case Rule.Conditional conditional -> {
                put("if", conditional.test());
                put("then", conditional.then());
                put("else", conditional.otherwise());
            }
        }
    }

    private void addTypes(Set<Kind> kinds) {
        List<String> names = Kind.typeNames(kinds);
        if (names.isEmpty()) {
            checks.add(ExactCheck.never());
        } else if (names.size() == 1) {
            schema.put("type", names.getFirst());
        } else {
            names.forEach(schema.putArray("type")::add);
        }
    }

    private void addBound(Rule.Bound bound) {
        if (bound.measure() == Measure.VALUE) {
            checks.add(ExactCheck.of(bound));
        } else {
            schema.put(bound.keyword(), bound.limit().intValue());
        }
    }

    private void addProperties(Rule.Properties properties) {
        ObjectNode named = schema.putObject("properties");
        // Constants go first. They tell the branches of a union apart, and the first fault ends a branch.
        properties.named().entrySet().stream()
                .sorted(Comparator.comparing(property -> !listsValues(property.getValue())))
                .forEach(property -> named.set(property.getKey(), gates.apply(property.getValue())));
        properties.named().keySet().forEach(name -> lookups += lookupsOf(name));
        properties.patterns().forEach((regex, node) -> {
            namePatterns.add(regex);
            schema.withObjectProperty("patternProperties").set(regex.source(), gates.apply(node));
        });
        properties.others().ifPresent(others -> put("additionalProperties", others));
    }

    private static boolean listsValues(Node node) {
        return node.resolved().rules().stream().anyMatch(Rule.Values.class::isInstance);
    }

    private static long lookupsOf(String name) {
        return 1L + name.length() / NAME_CHARACTERS_A_LOOKUP;
    }

    private void put(String keyword, Node node) {
        schema.set(keyword, gates.apply(node));
    }

    private void putList(String keyword, List<Node> nodes) {
        if (!nodes.isEmpty()) {
            ArrayNode list = schema.putArray(keyword);
            nodes.forEach(node -> list.add(gates.apply(node)));
        }
    }
}
