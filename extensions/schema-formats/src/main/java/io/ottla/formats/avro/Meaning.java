package io.ottla.formats.avro;

import java.util.Objects;
import java.util.Set;
import org.apache.avro.Schema;

/**
 * What the bytes of a type stand for. Readers ignore a logical type that the specification lacks for that type, so it counts as none.
 *
 * @param logicalType with the precision and scale of a decimal; empty for a plain type
 */
record Meaning(Schema.Type type, String logicalType) {
    private static final Set<String> TIMES_OF_INT = Set.of("date", "time-millis");
    private static final Set<String> TIMES_OF_LONG = Set.of(
            "time-micros",
            "timestamp-millis",
            "timestamp-micros",
            "timestamp-nanos",
            "local-timestamp-millis",
            "local-timestamp-micros",
            "local-timestamp-nanos");

    static Meaning of(Schema type) {
        String name = Objects.requireNonNullElse(type.getProp("logicalType"), "");
        boolean isKnown = switch (type.getType()) {
            case INT -> TIMES_OF_INT.contains(name);
            case LONG -> TIMES_OF_LONG.contains(name);
            case BYTES -> name.equals("decimal") || name.equals("big-decimal");
            case FIXED -> name.equals("decimal") || name.equals("uuid") || name.equals("duration");
            case STRING -> name.equals("uuid");
            case NULL, BOOLEAN, FLOAT, DOUBLE, RECORD, ENUM, ARRAY, MAP, UNION -> false;
        };
        if (isKnown && name.equals("decimal")) {
            return new Meaning(
                    type.getType(), "decimal(" + number(type, "precision") + ", " + number(type, "scale") + ")");
        }
        return new Meaning(type.getType(), isKnown ? name : "");
    }

    private static String number(Schema type, String property) {
        return Place.cut(String.valueOf(type.getObjectProp(property, 0)));
    }

    /**
     * Tells if a reader with this meaning gets the writer's value. A time or a UUID may gain or lose its logical type,
     * since its number or its text stays. The bytes of a decimal are no value without their scale.
     */
    boolean reads(Meaning writer) {
        if (logicalType.equals(writer.logicalType)) {
            return true;
        }
        boolean rounds = type == Schema.Type.FLOAT || type == Schema.Type.DOUBLE;
        return (logicalType.isEmpty() || writer.logicalType.isEmpty())
                && !isDecimal()
                && !writer.isDecimal()
                && !rounds;
    }

    private boolean isDecimal() {
        return logicalType.contains("decimal");
    }

    @Override
    public String toString() {
        return logicalType.isEmpty() ? "plain " + type.getName() : logicalType;
    }
}
