package io.ottla.formats.json.link;

import io.ottla.formats.json.link.Place.Resource;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.pattern.Regexes;
import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Builds the graph of a schema. The target of a {@code $dynamicRef} depends on the way to it, so a place becomes one
 * node for each {@link Scope} that it is reached in. Without dynamic anchors there is one scope.
 */
public final class Linker {
    /** A node needs about as much memory as this many characters of a schema. */
    private static final int CHARACTERS_OF_NODE = 50;

    private static final int CHARACTERS_OF_ANCHOR = 10;
    private static final int VISITING = -1;

    /** The heap of the graph, with what the validator builds for it at the first records. */
    private static final int NODE_BYTES = 150;

    private static final int RULE_BYTES = 900;
    private static final int CHILD_BYTES = 450;
    private static final int REPEATED_CHARACTER_BYTES = 20;

    /** The outermost dynamic anchor of each name on a way through the schema. Scopes are compared by identity. */
    static final class Scope {
        private final Map<String, JsonNode> anchors = new HashMap<>();
        private final Map<Resource, Scope> entered = new HashMap<>();
    }

    record Visit(Place place, Scope scope) {}

    private final Places places;
    private final Strictness strictness;
    private final Footprint footprint;
    private final Regexes regexes;
    private final Map<Visit, Node> nodes = new LinkedHashMap<>();
    private final Deque<Visit> undefined = new ArrayDeque<>();
    private final Map<Node, Integer> chainLengths = new HashMap<>();
    private final Set<Place> read = new HashSet<>();

    /** The characters that may still be read once more, for another scope. */
    private long repeatsLeft = Limits.SOURCE_LENGTH_MAX;

    private Linker(Places places, Strictness strictness, Footprint footprint) {
        this.places = places;
        this.strictness = strictness;
        this.footprint = footprint;
        regexes = new Regexes(footprint);
    }

    public static Node link(JsonNode schema, Map<String, JsonNode> imports, Strictness strictness, Footprint footprint)
            throws InvalidSchemaException {
        if (!schema.isObject() && !schema.isBoolean()) {
            throw new InvalidSchemaException("the schema must be an object, true or false");
        }
        Places places = new Places(schema, imports, footprint);
        if (strictness == Strictness.STRICT) {
            places.checkAddresses();
        }
        return new Linker(places, strictness, footprint).link(schema);
    }

    private Node link(JsonNode schema) throws InvalidSchemaException {
        Node root = nodeOf(schema, new Scope());
        while (!undefined.isEmpty()) {
            Visit visit = undefined.remove();
            if (!read.add(visit.place())) {
                spend(CHARACTERS_OF_NODE + Printing.compact(visit.place().json).length());
            }
            List<Rule> rules = new RuleReader(new Keywords(this, visit)).read();
            rules.forEach(this::count);
            nodes.get(visit).define(rules);
        }
        for (Node node : nodes.values()) {
            chainLength(node, 0);
        }
        return root;
    }

    /** An import has been accepted earlier, so only the schema itself is checked closely. */
    boolean isStrictAt(Place place) {
        return strictness == Strictness.STRICT && place.resource.document.importName.isEmpty();
    }

    void count(Rule rule) {
        footprint.keep(RULE_BYTES + (long) CHILD_BYTES * rule.children().size());
    }

    Regexes regexes() {
        return regexes;
    }

    /** Returns the node of an object or a boolean. It may be defined later. */
    Node nodeOf(JsonNode schema, Scope scope) {
        if (schema.isBoolean()) {
            return schema.booleanValue() ? Node.ANY : Node.NEVER;
        }
        Place place = places.of(schema);
        return nodes.computeIfAbsent(new Visit(place, enter(scope, place.resource)), visit -> {
            footprint.keep(NODE_BYTES);
            undefined.add(visit);
            return new Node(schema.has("default"));
        });
    }

    Node targetOf(Visit from, String keyword, String reference) throws InvalidSchemaException {
        JsonNode target = places.find(from.place().resource, reference)
                .orElseThrow(
                        () -> new InvalidSchemaException(
                                "at " + from.place() + ", the " + keyword + " "
                                        + Printing.quoted(reference)
                                        + " names no part of the schema or of its references. The registry"
                                        + " loads nothing from a network or a file: register that schema, and list it in 'references'"));
        String anchor = Addresses.fragmentOf(reference);
        boolean isDynamic = !keyword.equals("$ref")
                && target.isObject()
                && places.of(target).resource.dynamicAnchors.containsKey(anchor);
        return nodeOf(isDynamic ? from.scope().anchors.getOrDefault(anchor, target) : target, from.scope());
    }

    private Scope enter(Scope outer, Resource resource) {
        if (resource.dynamicAnchors.isEmpty()) {
            return outer;
        }
        return outer.entered.computeIfAbsent(resource, unused -> {
            Scope inner = new Scope();
            inner.anchors.putAll(resource.dynamicAnchors);
            inner.anchors.putAll(outer.anchors);
            spend(CHARACTERS_OF_ANCHOR * inner.anchors.size());
            return inner.anchors.size() == outer.anchors.size() ? outer : inner;
        });
    }

    private void spend(int characters) {
        footprint.keep((long) REPEATED_CHARACTER_BYTES * characters);
        repeatsLeft -= characters;
        if (repeatsLeft < 0) {
            throw new TooLargeException("The schema's dynamic anchors can be combined in too many ways.");
        }
    }

    /** Measures the longest chain of subschemas that apply to one value. A validator would never leave a circle of them. */
    private int chainLength(Node node, int depth) throws InvalidSchemaException {
        Integer known = chainLengths.putIfAbsent(node, VISITING);
        if (known != null && known == VISITING) {
            throw new InvalidSchemaException("at " + placeOf(node)
                    + ", references form a circle that leads through no property and no item, so no check would end");
        }
        if (depth + (known == null ? 0 : known) > Limits.NESTING_MAX) {
            throw new TooLargeException("The schema has a chain of more than " + Limits.NESTING_MAX + " references.");
        }
        if (known != null) {
            return known;
        }
        int length = 0;
        for (Rule rule : node.rules()) {
            if (rule instanceof Rule.InPlace) {
                for (Node child : rule.children()) {
                    length = Math.max(length, 1 + chainLength(child, depth + 1));
                }
            }
        }
        chainLengths.put(node, length);
        return length;
    }

    private Place placeOf(Node node) {
        return nodes.entrySet().stream()
                .filter(entry -> entry.getValue() == node)
                .map(entry -> entry.getKey().place())
                .findFirst()
                .orElseThrow();
    }
}
