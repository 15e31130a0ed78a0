package io.ottla.formats.json.model;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The kinds of values. Each value has exactly one, so JSON Schema's "number" is two kinds. */
public enum Kind {
    NULL,
    BOOLEAN,
    INTEGER,
    FRACTION,
    STRING,
    ARRAY,
    OBJECT;

    public static final Set<Kind> ALL = Collections.unmodifiableSet(EnumSet.allOf(Kind.class));
    public static final Set<Kind> NUMBERS = Collections.unmodifiableSet(EnumSet.of(INTEGER, FRACTION));

    public static Kind of(JsonNode value) {
        return switch (value.getNodeType()) {
            case NULL -> NULL;
            case BOOLEAN -> BOOLEAN;
            case NUMBER -> value.canConvertToExactIntegral() ? INTEGER : FRACTION;
            case STRING -> STRING;
            case ARRAY -> ARRAY;
            case OBJECT -> OBJECT;
            case BINARY, MISSING, POJO -> throw new IllegalArgumentException("JSON has no " + value.getNodeType());
        };
    }

    /** The kinds of a name in {@code type}; none if the name is unknown. */
    public static Set<Kind> named(String type) {
        Set<Kind> kinds = EnumSet.allOf(Kind.class);
        kinds.removeIf(kind -> !kind.typeName().equals(type));
        return kinds.contains(FRACTION) ? NUMBERS : kinds;
    }

    /** The names that {@code type} would list. */
    public static List<String> typeNames(Set<Kind> kinds) {
        return Arrays.stream(values())
                .filter(kind -> kinds.contains(kind) && !(kind == INTEGER && kinds.contains(FRACTION)))
                .map(Kind::typeName)
                .toList();
    }

    public String typeName() {
        return this == FRACTION ? "number" : name().toLowerCase(Locale.ROOT);
    }
}
