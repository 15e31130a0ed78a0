package io.ottla.formats.json.link;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The versions of JSON Schema, oldest first. */
enum Draft {
    V4,
    V6,
    V7,
    /** Draft 7, with {@code prefixItems} and {@code id}: Pydantic and Jackson write those, and name no draft. */
    UNSTATED,
    V2019,
    V2020;

    private static final Pattern ADDRESS =
            Pattern.compile("(?:https?://)?json-schema\\.org/(?:draft[-/]([\\d-]+)/)?(?:hyper-)?schema/?#?");

    /** Finds the draft that {@code $schema} names. */
    static Optional<Draft> at(String address) {
        Matcher matcher = ADDRESS.matcher(address);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        return switch (Objects.requireNonNullElse(matcher.group(1), "")) {
            case "" -> Optional.of(UNSTATED);
            case "04" -> Optional.of(V4);
            case "06" -> Optional.of(V6);
            case "07" -> Optional.of(V7);
            case "2019-09" -> Optional.of(V2019);
            case "2020-12" -> Optional.of(V2020);
            default -> Optional.empty();
        };
    }

    /** Tells if a keyword has a meaning in this draft. */
    boolean knows(String keyword) {
        return switch (keyword) {
            case "id" -> this == V4 || this == UNSTATED;
            case "const", "contains", "propertyNames" -> this != V4;
            case "if" -> compareTo(V7) >= 0;
            case "prefixItems" -> this == UNSTATED || this == V2020;
            case "dependentRequired",
                    "dependentSchemas",
                    "minContains",
                    "maxContains",
                    "unevaluatedItems",
                    "unevaluatedProperties" -> compareTo(V2019) >= 0;
            case "$recursiveRef", "$recursiveAnchor" -> this == V2019;
            case "$dynamicRef", "$dynamicAnchor" -> this == V2020;
            default -> true;
        };
    }

    /** Tells if the keywords next to a {@code $ref} are ignored. */
    boolean refStandsAlone() {
        return compareTo(V2019) < 0;
    }
}
