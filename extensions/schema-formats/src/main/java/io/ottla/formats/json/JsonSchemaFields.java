package io.ottla.formats.json;

import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.registry.format.Field;
import io.ottla.registry.format.ParsedSchema;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Describes the properties of a schema by their types and listed values. It ignores other rules, such as conditions. */
final class JsonSchemaFields {
    private final Map<Node, Set<Kind>> known = new HashMap<>();
    private final Set<Node> visited = new HashSet<>();
    private final Map<String, Set<Kind>> properties = new LinkedHashMap<>();
    private final Set<String> required = new HashSet<>();

    private JsonSchemaFields() {}

    static List<Field> of(Node root) {
        JsonSchemaFields walk = new JsonSchemaFields();
        if (!walk.kindsOf(root).contains(Kind.OBJECT)) {
            return List.of(field(ParsedSchema.WHOLE, walk.kindsOf(root), false));
        }
        walk.collect(root);
        List<Field> fields = new ArrayList<>();
        walk.properties.forEach((name, kinds) -> fields.add(field(name, kinds, !walk.required.contains(name))));
        return List.copyOf(fields);
    }

    private void collect(Node node) {
        if (!visited.add(node)) {
            return;
        }
        for (Rule rule : node.rules()) {
            if (rule instanceof Rule.Properties declared) {
                declared.named()
                        .forEach((name, type) -> properties
                                .computeIfAbsent(name, _ -> EnumSet.allOf(Kind.class))
                                .retainAll(kindsOf(type)));
            } else if (rule instanceof Rule.Required needed) {
                required.addAll(needed.names());
            } else if (rule instanceof Rule.AllOf all) {
                all.parts().forEach(this::collect);
            } else if (rule instanceof Rule.Union union) {
                List<Node> objects = union.branches().stream()
                        .filter(branch -> kindsOf(branch).contains(Kind.OBJECT))
                        .toList();
                if (objects.size() == 1) {
                    collect(objects.getFirst());
                }
            }
        }
    }

    private Set<Kind> kindsOf(Node node) {
        if (!known.containsKey(node)) {
            Set<Kind> kinds = EnumSet.allOf(Kind.class);
            node.rules().forEach(rule -> kinds.retainAll(kindsOf(rule)));
            known.put(node, kinds);
        }
        return known.get(node);
    }

    private Set<Kind> kindsOf(Rule rule) {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        if (rule instanceof Rule.Types types) {
            kinds.addAll(types.kinds());
        } else if (rule instanceof Rule.Values values) {
            values.byText().values().forEach(value -> kinds.add(Kind.of(value)));
        } else if (rule instanceof Rule.Union union) {
            union.branches().forEach(branch -> kinds.addAll(kindsOf(branch)));
        } else {
            kinds.addAll(Kind.ALL);
            if (rule instanceof Rule.AllOf all) {
                all.parts().forEach(part -> kinds.retainAll(kindsOf(part)));
            }
        }
        return kinds;
    }

    private static Field field(String name, Set<Kind> kinds, boolean isOptional) {
        Field.Type type = kinds.stream()
                .filter(kind -> kind != Kind.NULL)
                .map(kind -> switch (kind) {
                    case BOOLEAN -> Field.Type.BOOLEAN;
                    case INTEGER -> Field.Type.INTEGER;
                    case FRACTION -> Field.Type.NUMBER;
                    case STRING -> Field.Type.TEXT;
                    case NULL, ARRAY, OBJECT -> Field.Type.JSON;
                })
                .reduce(Field.Type::or)
                .orElse(Field.Type.JSON);
        return new Field(name, type, Field.Absence.of(kinds.contains(Kind.NULL), isOptional));
    }
}
