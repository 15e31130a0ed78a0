package io.ottla.formats.json;

import io.ottla.formats.encode.SampleWalk;
import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Measure;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes one sample by types, listed values, bounds and first branches. It ignores other rules, such as patterns. */
final class JsonSample {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final List<Kind> PREFERRED =
            List.of(Kind.STRING, Kind.INTEGER, Kind.FRACTION, Kind.BOOLEAN, Kind.OBJECT, Kind.ARRAY);

    private final SampleWalk<Node> walk = new SampleWalk<>();

    private JsonSample() {}

    static Optional<String> of(Node root) {
        return SampleWalk.print(() -> new JsonSample().value(root));
    }

    private JsonNode value(Node node) {
        return walk.enter(node.resolved(), () -> {
            List<Rule> rules = rulesOf(node);
            var listed = only(Rule.Values.class, rules)
                    .flatMap(values -> values.byText().entrySet().stream())
                    .findFirst();
            listed.ifPresent(first -> walk.spend(first.getKey().length()));
            return listed.map(Map.Entry::getValue).orElseGet(() -> unlisted(rules));
        });
    }

    /** The rules of a node, of all its parts, and of the first branch of each union. */
    private List<Rule> rulesOf(Node node) {
        List<Rule> rules = new ArrayList<>(node.rules());
        for (int index = 0; index < rules.size(); index++) {
            walk.step();
            if (rules.get(index) instanceof Rule.AllOf all) {
                for (Node part : all.parts()) {
                    walk.step();
                    rules.addAll(part.rules());
                }
            } else if (rules.get(index) instanceof Rule.Union union) {
                union.branches().stream()
                        .filter(this::isWanted)
                        .findFirst()
                        .ifPresent(branch -> rules.addAll(branch.rules()));
            }
        }
        return rules;
    }

    private JsonNode unlisted(List<Rule> rules) {
        return switch (kindOf(rules)) {
            case NULL -> NODES.nullNode();
            case BOOLEAN -> NODES.booleanNode(false);
            case INTEGER, FRACTION -> NODES.numberNode(nearZero(Measure.VALUE, rules));
            case STRING -> NODES.stringNode("x".repeat(walk.spend(Math.max(0, nearZero(Measure.LENGTH, rules)))));
            case ARRAY -> items(rules);
            case OBJECT -> properties(rules);
        };
    }

    private static Kind kindOf(List<Rule> rules) {
        Stream<Kind> implied = Stream.concat(
                only(Rule.Properties.class, rules).map(any -> Kind.OBJECT),
                only(Rule.Items.class, rules).map(any -> Kind.ARRAY));
        return Stream.concat(implied, PREFERRED.stream())
                .filter(kind -> only(Rule.Types.class, rules)
                        .allMatch(types -> types.kinds().contains(kind)))
                .findFirst()
                .orElse(Kind.NULL);
    }

    private static long nearZero(Measure measure, List<Rule> rules) {
        long number = 0;
        for (Rule.Bound bound : only(Rule.Bound.class, rules).toList()) {
            if (bound.measure() == measure && !bound.allows(BigDecimal.valueOf(number))) {
                long atLimit = (long) bound.limit().doubleValue();
                int inwards = bound.end() == Measure.End.LOWER ? 1 : -1;
                number = bound.allows(BigDecimal.valueOf(atLimit)) ? atLimit : atLimit + inwards;
            }
        }
        return number;
    }

    private JsonNode items(List<Rule> rules) {
        ArrayNode items = NODES.arrayNode();
        only(Rule.Items.class, rules)
                .limit(1)
                .flatMap(rule -> rule.first().isEmpty() ? rule.rest().stream() : rule.first().stream())
                .takeWhile(this::isWanted)
                .forEach(item -> items.add(value(item)));
        return items;
    }

    private JsonNode properties(List<Rule> rules) {
        ObjectNode properties = NODES.objectNode();
        for (Rule.Properties rule : only(Rule.Properties.class, rules).toList()) {
            rule.named().forEach((name, node) -> {
                if (isWanted(node) && !properties.has(name)) {
                    properties.set(name, value(node));
                }
            });
        }
        return properties;
    }

    private boolean isWanted(Node node) {
        walk.step();
        return !node.isNever() && !walk.isInside(node.resolved());
    }

    private static <R extends Rule> Stream<R> only(Class<R> type, List<Rule> rules) {
        return rules.stream().filter(type::isInstance).map(type::cast);
    }
}
