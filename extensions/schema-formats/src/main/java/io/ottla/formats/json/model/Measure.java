package io.ottla.formats.json.model;

import java.util.Set;

/** The quantities that a schema can bound. */
public enum Measure {
    VALUE("minimum", "maximum", Kind.FRACTION),
    LENGTH("minLength", "maxLength", Kind.STRING),
    ITEMS("minItems", "maxItems", Kind.ARRAY),
    PROPERTIES("minProperties", "maxProperties", Kind.OBJECT);

    /** The two ends of a range. */
    public enum End {
        LOWER,
        UPPER
    }

    private final String lowerKeyword;
    private final String upperKeyword;
    private final Kind kind;

    Measure(String lowerKeyword, String upperKeyword, Kind kind) {
        this.lowerKeyword = lowerKeyword;
        this.upperKeyword = upperKeyword;
        this.kind = kind;
    }

    public String keyword(End end) {
        return end == End.LOWER ? lowerKeyword : upperKeyword;
    }

    /** The kinds of values that have this quantity. */
    public Set<Kind> kinds() {
        return this == VALUE ? Kind.NUMBERS : Set.of(kind);
    }
}
