package io.ottla.formats.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Outline;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the named types that a text defines, and those that it only uses. */
final class TypeNames {
    private final Set<String> defined = new LinkedHashSet<>();
    private final Set<String> used = new LinkedHashSet<>();

    private TypeNames() {}

    static Outline in(String text) throws InvalidSchemaException {
        TypeNames names = new TypeNames();
        names.visit(SchemaJson.read(text, Order.AS_WRITTEN), "");
        names.used.removeAll(names.defined);
        return new Outline(List.copyOf(names.defined), List.copyOf(names.used));
    }

    /** @param space may be null */
    static String full(String name, String space) {
        return space == null || space.isEmpty() || name.contains(".") ? name : space + "." + name;
    }

    private void visit(JsonNode type, String space) {
        if (type.isArray()) {
            type.forEach(branch -> visit(branch, space));
        } else if (type.isObject()) {
            switch (type.path("type").asText()) {
                case "record", "error", "enum", "fixed" -> define(type, space);
                case "array" -> visit(type.path("items"), space);
                case "map" -> visit(type.path("values"), space);
                default -> visit(type.path("type"), space);
            }
        } else if (type.isTextual() && !isKnown(type.textValue())) {
            used.add(full(type.textValue(), space));
        }
    }

    private boolean isKnown(String name) {
        return TypeReader.PRIMITIVES.contains(name) || TypeReader.COMPLEX.contains(name) || defined.contains(name);
    }

    private void define(JsonNode type, String outerSpace) {
        String name = full(type.path("name").asText(), type.path("namespace").asText(outerSpace));
        defined.add(name);
        String space = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        type.path("fields").forEach(field -> visit(field.path("type"), space));
    }
}
