package io.ottla.formats.avro;

import io.ottla.formats.encode.Given;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeType;

/** Plain JSON does not name the branch of a union. These rules tell which branches a value may mean. */
final class Unions {
    private static final List<Schema.Type> FOR_WHOLE_NUMBERS = List.of(
            Schema.Type.INT,
            Schema.Type.LONG,
            Schema.Type.FIXED,
            Schema.Type.BYTES,
            Schema.Type.DOUBLE,
            Schema.Type.FLOAT);
    private static final List<Schema.Type> FOR_FRACTIONS = List.of(
            Schema.Type.FIXED,
            Schema.Type.BYTES,
            Schema.Type.DOUBLE,
            Schema.Type.FLOAT,
            Schema.Type.INT,
            Schema.Type.LONG);
    private static final List<Schema.Type> FOR_TEXTS = List.of(
            Schema.Type.ENUM,
            Schema.Type.STRING,
            Schema.Type.FIXED,
            Schema.Type.BYTES,
            Schema.Type.INT,
            Schema.Type.LONG,
            Schema.Type.DOUBLE,
            Schema.Type.FLOAT);

    private Unions() {}

    /** Returns the branches that may take a value, in groups of equally likely ones, with the likeliest first. */
    static List<List<Schema>> candidates(Schema union, JsonNode value) {
        List<Schema.Type> types = typesFor(value);
        Comparator<Schema> byLikelihood = Comparator.<Schema>comparingInt(branch -> types.indexOf(branch.getType()))
                .thenComparingLong(branch -> differingFields(branch, value));
        Map<Schema, List<Schema>> groups = new TreeMap<>(byLikelihood);
        for (Schema branch : union.getTypes()) {
            if (types.contains(branch.getType())) {
                groups.computeIfAbsent(branch, first -> new ArrayList<>()).add(branch);
            }
        }
        return List.copyOf(groups.values());
    }

    private static List<Schema.Type> typesFor(JsonNode value) {
        return switch (value.getNodeType()) {
            case NULL, MISSING -> List.of(Schema.Type.NULL);
            case BOOLEAN -> List.of(Schema.Type.BOOLEAN);
            case NUMBER -> value.asString().contains(".") ? FOR_FRACTIONS : FOR_WHOLE_NUMBERS;
            case STRING, BINARY -> FOR_TEXTS;
            case ARRAY -> List.of(Schema.Type.ARRAY);
            case OBJECT, POJO -> List.of(Schema.Type.RECORD, Schema.Type.MAP);
        };
    }

    /** Counts the fields that only the record has, or only the value. */
    private static long differingFields(Schema branch, JsonNode value) {
        if (branch.getType() != Schema.Type.RECORD) {
            return 0;
        }
        long shared = value.properties().stream()
                .filter(member -> branch.getField(member.getKey()) != null)
                .count();
        return (branch.getFields().size() - shared) + (value.size() - shared);
    }

    /** Finds a branch by its full name, or by a short one that no other has. */
    static Optional<Schema> named(Schema union, String name) {
        Integer index = union.getIndexNamed(name);
        if (index != null) {
            return Optional.of(union.getTypes().get(index));
        }
        List<Schema> found = union.getTypes().stream()
                .filter(branch -> branch.getName().equals(name))
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** Tells if the JSON of one branch may be taken for that of another. */
    static boolean hasSimilarBranches(Schema union) {
        Set<JsonNodeType> seen = EnumSet.noneOf(JsonNodeType.class);
        return !union.getTypes().stream().flatMap(Unions::formsOf).allMatch(seen::add);
    }

    private static Stream<JsonNodeType> formsOf(Schema type) {
        boolean isPlain = LogicalValues.logicalType(type).isEmpty();
        Stream<JsonNodeType> either = Stream.of(JsonNodeType.NUMBER, JsonNodeType.STRING);
        return switch (type.getType()) {
            case NULL, BOOLEAN, ARRAY, UNION -> Stream.empty();
            case RECORD, MAP -> Stream.of(JsonNodeType.OBJECT);
            case STRING, ENUM -> Stream.of(JsonNodeType.STRING);
            case INT, LONG -> isPlain ? Stream.of(JsonNodeType.NUMBER) : either;
            case BYTES, FIXED -> isPlain ? Stream.of(JsonNodeType.STRING) : either;
            // NaN and infinity are texts.
            case FLOAT, DOUBLE -> either;
        };
    }

    static String listed(List<Schema> branches) {
        return Given.listed(branches.stream().map(Schema::getFullName));
    }
}
