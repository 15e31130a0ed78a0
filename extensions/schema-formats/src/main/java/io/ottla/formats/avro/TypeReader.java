package io.ottla.formats.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.JsonProperties;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;

/**
 * Makes Avro's types from JSON, in one pass. A name must be defined before its use, as the specification says.
 *
 * <p>It also takes what Avro 1.11 took and 1.12 refuses: any namespace, and {@code {"type": "Name"}} for a named type.
 */
final class TypeReader {
    static final Set<String> PRIMITIVES =
            Set.of("null", "boolean", "int", "long", "float", "double", "bytes", "string");
    static final Set<String> COMPLEX = Set.of("record", "enum", "fixed", "array", "map");
    private static final Set<String> TYPE_KEYS =
            Set.of("type", "name", "namespace", "doc", "aliases", "fields", "symbols", "items", "values", "size");
    private static final Set<String> FIELD_KEYS = Set.of("name", "type", "doc", "default", "order", "aliases");

    /** Each full name has a copy of its namespace, so a long namespace multiplies. */
    private static final int FULL_NAMES_LENGTH_MAX = 4 * Limits.SOURCE_LENGTH_MAX;

    /** The longest array of bytes that Avro's library allows. */
    private static final int FIXED_SIZE_MAX = Integer.MAX_VALUE - 8;

    /** The heap of Avro's objects, without the JSON that they keep. */
    private static final int TYPE_BYTES = 150;

    private static final int FIELD_BYTES = 180;
    private static final int NAME_BYTES = 150;

    private final Map<String, Schema> named;
    private final Strictness strictness;
    private final Order order;
    private final Footprint footprint;
    private long fullNamesLength;

    /** @param named the known types by their full names. The reader adds those that it finds */
    TypeReader(Map<String, Schema> named, Strictness strictness, Order order, Footprint footprint) {
        this.named = named;
        this.strictness = strictness;
        this.order = order;
        this.footprint = footprint;
    }

    Schema read(String text) throws InvalidSchemaException {
        long borrowedBytes = footprint.borrowedBytes();
        SchemaJson.count(text, footprint);
        Schema type = type(SchemaJson.read(text, order), null, Place.TOP);
        footprint.giveBackTo(borrowedBytes);
        return type;
    }

    /** @param space the namespace of the enclosing record, or null */
    private Schema type(JsonNode json, String space, Place place) throws InvalidSchemaException {
        count(TYPE_BYTES);
        try {
            if (json.isTextual()) {
                return byName(json.textValue(), space, place);
            }
            if (json.isArray()) {
                return union(json, space, place);
            }
            if (json.isObject()) {
                return definition(json, space, place);
            }
        } catch (AvroRuntimeException refused) {
            throw invalid(place, Place.cut(refused.getMessage()));
        }
        throw invalid(place, "a type must be a name, an object or a list, but is " + json);
    }

    private Schema byName(String name, String space, Place place) throws InvalidSchemaException {
        if (PRIMITIVES.contains(name)) {
            return Schema.create(Schema.Type.valueOf(name.toUpperCase(Locale.ROOT)));
        }
        Schema type = named.getOrDefault(fullName(name, space), named.get(name));
        if (type == null && COMPLEX.contains(name)) {
            throw invalid(
                    place, "the type '" + name + "' needs an object of its own: {\"type\": \"" + name + "\", ...}");
        }
        if (type == null) {
            throw invalid(
                    place,
                    "the type '" + Place.cut(name)
                            + "' is unknown. Define it before its first use, or add a reference");
        }
        return type;
    }

    private Schema union(JsonNode json, String space, Place place) throws InvalidSchemaException {
        List<Schema> branches = new ArrayList<>();
        for (JsonNode branch : json) {
            if (branch.isArray()) {
                throw invalid(place, "a union contains another union");
            }
            branches.add(type(branch, space, place));
        }
        return Schema.createUnion(branches);
    }

    private Schema definition(JsonNode json, String space, Place place) throws InvalidSchemaException {
        String kind = text(json, "type", place);
        return switch (kind) {
            case "record", "error", "enum", "fixed" -> namedType(kind, json, space, place);
            case "array" -> withProperties(json, Schema.createArray(type(part(json, "items", place), space, place)));
            case "map" -> withProperties(json, Schema.createMap(type(part(json, "values", place), space, place)));
            default -> {
                Schema type = byName(kind, space, place);
                yield Place.isNamed(type) ? type : withProperties(json, type);
            }
        };
    }

    private Schema namedType(String kind, JsonNode json, String outerSpace, Place outer) throws InvalidSchemaException {
        String written = text(json, "name", outer);
        String space =
                json.path("namespace").isTextual() ? json.get("namespace").textValue() : outerSpace;
        String name = fullName(written, space);
        String doc = json.path("doc").textValue();
        String simpleName = name.substring(name.lastIndexOf('.') + 1);
        checkName(simpleName, outer);
        Place place = outer.inside(simpleName);
        Schema type = switch (kind) {
            case "enum" ->
                Schema.createEnum(
                        name,
                        doc,
                        null,
                        symbols(json, place),
                        json.path("default").textValue());
            case "fixed" -> Schema.createFixed(name, doc, null, size(json, place));
            default -> Schema.createRecord(name, doc, null, kind.equals("error"));
        };
        Schema known = named.putIfAbsent(type.getFullName(), type);
        if (type.getType() == Schema.Type.RECORD) {
            type.setFields(fields(json, type.getNamespace(), place));
        }
        withProperties(json, type);
        List<String> aliases = new ArrayList<>();
        for (String alias : aliases(json, place)) {
            aliases.add(fullName(alias, type.getNamespace()));
        }
        ordered(aliases).forEach(type::addAlias);
        // Two references may each have a copy of a type.
        if (known != null && !known.equals(type)) {
            throw invalid(place, "the type '" + Place.cut(name) + "' has two different definitions");
        }
        return known == null ? type : known;
    }

    private List<Schema.Field> fields(JsonNode record, String space, Place place) throws InvalidSchemaException {
        Map<String, Schema.Field> fields = new LinkedHashMap<>();
        for (JsonNode json : list(record, "fields", place)) {
            String name = text(json, "name", place);
            checkName(name, place);
            if (fields.put(name, field(name, json, space, place.field(name))) != null) {
                throw invalid(place, "two fields have the name '" + Place.cut(name) + "'");
            }
        }
        return List.copyOf(fields.values());
    }

    private Schema.Field field(String name, JsonNode json, String space, Place place) throws InvalidSchemaException {
        count(FIELD_BYTES);
        Schema type = type(part(json, "type", place), space, place);
        Schema.Field field = Accessor.createField(
                name, type, json.path("doc").textValue(), defaultOf(json, type, place), false, sortOrder(json, place));
        copyProperties(json, FIELD_KEYS::contains, field);
        ordered(aliases(json, place)).forEach(field::addAlias);
        return field;
    }

    /** JSON has no number for NaN and infinity, so Avro takes a text for a floating-point default. */
    private static JsonNode defaultOf(JsonNode field, Schema type, Place place) throws InvalidSchemaException {
        JsonNode value = field.get("default");
        boolean isFloating = type.getType() == Schema.Type.FLOAT || type.getType() == Schema.Type.DOUBLE;
        if (value == null || !value.isTextual() || !isFloating) {
            return value;
        }
        try {
            return DoubleNode.valueOf(Double.parseDouble(value.textValue()));
        } catch (NumberFormatException noNumber) {
            throw invalid(place, "the default must be a number");
        }
    }

    private static Schema.Field.Order sortOrder(JsonNode field, Place place) throws InvalidSchemaException {
        try {
            return field.has("order")
                    ? Schema.Field.Order.valueOf(text(field, "order", place).toUpperCase(Locale.ROOT))
                    : Schema.Field.Order.ASCENDING;
        } catch (IllegalArgumentException unknown) {
            throw invalid(place, "\"order\" must be ascending, descending or ignore");
        }
    }

    private List<String> symbols(JsonNode json, Place place) throws InvalidSchemaException {
        List<String> symbols = texts(json, "symbols", place);
        for (String symbol : symbols) {
            checkName(symbol, place);
        }
        return symbols;
    }

    private static int size(JsonNode json, Place place) throws InvalidSchemaException {
        JsonNode size = part(json, "size", place);
        if (!size.isInt() || size.intValue() < 0 || size.intValue() > FIXED_SIZE_MAX) {
            throw invalid(place, "\"size\" must be a whole number from 0 to " + FIXED_SIZE_MAX);
        }
        return size.intValue();
    }

    private static List<String> aliases(JsonNode json, Place place) throws InvalidSchemaException {
        return json.has("aliases") ? texts(json, "aliases", place) : List.of();
    }

    private Collection<String> ordered(List<String> aliases) {
        return order == Order.SORTED ? new TreeSet<>(aliases) : aliases;
    }

    private static Schema withProperties(JsonNode json, Schema type) {
        boolean isEnum = type.getType() == Schema.Type.ENUM;
        copyProperties(json, key -> TYPE_KEYS.contains(key) || (isEnum && key.equals("default")), type);
        return type;
    }

    private static void copyProperties(JsonNode json, Predicate<String> isReserved, JsonProperties target) {
        for (Map.Entry<String, JsonNode> property : json.properties()) {
            if (!isReserved.test(property.getKey())) {
                target.addProp(property.getKey(), property.getValue());
            }
        }
    }

    private String fullName(String name, String space) {
        String full = TypeNames.full(name, space);
        count(NAME_BYTES + (long) Character.BYTES * full.length());
        fullNamesLength += full.length();
        if (fullNamesLength > FULL_NAMES_LENGTH_MAX) {
            throw new TooLargeException("The schema's names have more than " + FULL_NAMES_LENGTH_MAX
                    + " characters, each counted with its namespace.");
        }
        return full;
    }

    /** The normalized text is printed from a second copy of the types. */
    private void count(long bytes) {
        footprint.keep(bytes);
        footprint.borrow(bytes);
    }

    private void checkName(String name, Place place) throws InvalidSchemaException {
        if (strictness == Strictness.STRICT
                && !NameValidator.UTF_VALIDATOR.validate(name).isOK()) {
            throw invalid(
                    place,
                    "the name '" + Place.cut(name)
                            + "' must begin with a letter or _, and go on with letters, digits or _");
        }
    }

    private static List<String> texts(JsonNode json, String key, Place place) throws InvalidSchemaException {
        List<String> texts = new ArrayList<>();
        for (JsonNode item : list(json, key, place)) {
            if (!item.isTextual()) {
                throw invalid(place, "\"" + key + "\" must be a list of strings");
            }
            texts.add(item.textValue());
        }
        return texts;
    }

    private static JsonNode list(JsonNode json, String key, Place place) throws InvalidSchemaException {
        if (!part(json, key, place).isArray()) {
            throw invalid(place, "\"" + key + "\" must be a list");
        }
        return json.get(key);
    }

    private static String text(JsonNode json, String key, Place place) throws InvalidSchemaException {
        if (!part(json, key, place).isTextual()) {
            throw invalid(place, "\"" + key + "\" must be a string");
        }
        return json.get(key).textValue();
    }

    private static JsonNode part(JsonNode json, String key, Place place) throws InvalidSchemaException {
        if (!json.has(key)) {
            throw invalid(place, "\"" + key + "\" is missing in " + Place.cut(json.toString()));
        }
        return json.get(key);
    }

    private static InvalidSchemaException invalid(Place place, String cause) {
        return new InvalidSchemaException("at " + place + ", " + cause);
    }
}
