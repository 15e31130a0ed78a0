package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/** Gives one field of a request an odd value. It knows only the spec and the ordinary value, and nothing of any API. */
final class OddValues {
    private static final List<String> SUFFIXES =
            List.of("/8", "/33", "/", " ", ".", ":", ",", "*", "\u00e4", "$long300");
    private static final List<Double> FRACTIONS =
            List.of(0.0, -1.0, 0.5, 1e10, 1e19, 1e300, Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY);

    /** A field of a struct, or an element of an array. */
    private record Place(FieldSpec spec, JsonNode value, Consumer<JsonNode> setter) {}

    private final Dice dice;

    OddValues(Dice dice) {
        this.dice = dice;
    }

    /** Returns a copy of the body with one more odd value, outside the fields with these names. */
    JsonNode addTo(JsonNode body, FieldSpec spec, Set<String> fixed) {
        JsonNode copy = body.deepCopy();
        List<Place> places = new ArrayList<>();
        addPlacesWithin(copy, spec, fixed, places);
        if (!places.isEmpty()) {
            Place place = dice.oneOf(places);
            place.setter().accept(oddValue(place.spec(), place.value(), fixed));
        }
        return copy;
    }

    private static void addPlacesWithin(JsonNode value, FieldSpec spec, Set<String> fixed, List<Place> places) {
        if (value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                int index = i;
                if (!spec.type().equals(FieldSpec.STRUCT)) {
                    places.add(new Place(spec.element(), array.get(index), odd -> array.set(index, odd)));
                }
                addPlacesWithin(array.get(index), spec.element(), fixed, places);
            }
        } else if (value instanceof ObjectNode struct) {
            for (FieldSpec field : spec.fields()) {
                // Batches have a comparison of their own.
                if (!fixed.contains(field.name()) && !field.type().equals("records")) {
                    JsonNode present = struct.has(field.name()) ? struct.get(field.name()) : field.defaultValue();
                    places.add(new Place(field, present, odd -> struct.set(field.name(), odd)));
                    addPlacesWithin(struct.path(field.name()), field, fixed, places);
                }
            }
        }
    }

    private JsonNode oddValue(FieldSpec spec, JsonNode usual, Set<String> fixed) {
        if (spec.isNullable() && !usual.isNull() && dice.percent(20)) {
            return Json.of(null);
        }
        if (spec.isArray()) {
            return oddArray(spec, usual, fixed);
        }
        return switch (spec.type()) {
            case FieldSpec.STRUCT -> Json.object();
            case "bool" -> Json.of(!usual.asBoolean());
            case "string" -> Json.of(oddText(usual.isNull() || usual.asText().isEmpty() ? "$unknown" : usual.asText()));
            case "bytes" -> Json.of(dice.oneOf(List.of("", "?", "$long300")));
            case "uuid" -> Json.of(dice.oneOf(List.of(Symbols.NO_ID, "$unknown.id", "$other.id")));
            case "float64" -> Json.of(dice.oneOf(FRACTIONS));
            default -> oddNumber(spec, usual);
        };
    }

    /** An empty array, or one with a further element: a repeated one, or an odd one beside the ordinary ones. */
    private JsonNode oddArray(FieldSpec spec, JsonNode usual, Set<String> fixed) {
        ArrayNode array = usual instanceof ArrayNode elements ? elements.deepCopy() : Json.array();
        if (!usual.equals(Json.array()) && dice.percent(25)) {
            return Json.array();
        }
        JsonNode element = array.isEmpty() ? spec.element().defaultValue() : array.get(dice.below(array.size()));
        if (dice.percent(50)) {
            element = element.isObject()
                    ? addTo(element, spec.element(), fixed)
                    : oddValue(spec.element(), element, fixed);
        }
        return array.insert(dice.below(array.size() + 1), element.deepCopy());
    }

    private String oddText(String usual) {
        return switch (dice.below(8)) {
            case 0, 1 -> "";
            case 2 -> "$unknown";
            case 3 -> usual.contains("$") ? "$other" : usual.toUpperCase(Locale.ROOT);
            case 4 ->
                usual.contains("$") ? " " + usual : dice.oneOf(List.of(" " + usual, usual.toLowerCase(Locale.ROOT)));
            default -> usual + dice.oneOf(SUFFIXES);
        };
    }

    private JsonNode oddNumber(FieldSpec spec, JsonNode usual) {
        long max = switch (spec.type()) {
            case "int8" -> Byte.MAX_VALUE;
            case "int16", "uint16" -> Short.MAX_VALUE;
            case "int32" -> Integer.MAX_VALUE;
            default -> Long.MAX_VALUE;
        };
        if (usual.isTextual() && !usual.asText().endsWith("1") && dice.percent(50)) {
            // Producer ids are random in Ottla, and count up in Kafka.
            if (!spec.entityType().equals("producerId")) {
                return Json.of(usual.asText() + dice.oneOf(List.of("+1", "-1")));
            }
        }
        List<Long> numbers = new ArrayList<>(List.of(max));
        if (!spec.type().equals("uint16")) {
            numbers.addAll(List.of(-1L, -1L, -2L, -max - 1));
        }
        if (!spec.entityType().equals("producerId")) {
            numbers.add(0L);
        }
        // A time of a few milliseconds would run out at another step in each cluster.
        if (!spec.name().endsWith("Ms") && !spec.entityType().equals("producerId")) {
            numbers.addAll(List.of(1L, 2L, (long) dice.below(spec.type().equals("int8") ? 17 : 8), 99L));
        }
        return Json.of(dice.oneOf(numbers));
    }
}
