package io.ottla.controller.configdef;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The type of a configuration key's values. {@link #id()} is its number in DescribeConfigs responses (KIP-569). */
public enum ConfigType {
    BOOLEAN(1),
    STRING(2),
    INT(3),
    SHORT(4),
    LONG(5),
    DOUBLE(6),
    /** A comma-separated list of strings. */
    LIST(7),
    /** The name of a class. Ottla keeps the name and never loads the class. */
    CLASS(8),
    PASSWORD(9);

    /** The protocol's number for an unknown type. */
    public static final byte UNKNOWN_ID = 0;

    private static final Pattern COMMA = Pattern.compile("\\s*,\\s*");

    private final byte id;

    ConfigType(int id) {
        this.id = (byte) id;
    }

    public byte id() {
        return id;
    }

    /**
     * Converts a text to a value of this type: a Boolean, String, Integer, Short, Long, Double, {@code List<String>} or
     * {@link Secret}.
     *
     * @param name the key's name, for the error message
     * @throws InvalidConfigException when the text does not fit the type
     */
    public Object parse(String name, String text) {
        String trimmed = text.trim();
        try {
            return switch (this) {
                case BOOLEAN -> parseBoolean(name, text, trimmed);
                case STRING, CLASS -> trimmed;
                case INT -> Integer.parseInt(trimmed);
                case SHORT -> Short.parseShort(trimmed);
                case LONG -> Long.parseLong(trimmed);
                case DOUBLE -> Double.parseDouble(trimmed);
                case LIST -> trimmed.isEmpty() ? List.of() : Arrays.asList(COMMA.split(trimmed, -1));
                case PASSWORD -> new Secret(trimmed);
            };
        } catch (NumberFormatException e) {
            throw InvalidConfigException.of(name, text, "Not a number of type " + this);
        }
    }

    /** Converts a typed value to text. Does not hide a {@link Secret}. */
    public static String format(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        if (value instanceof Secret secret) {
            return secret.value();
        }
        return value == null ? null : value.toString();
    }

    private static boolean parseBoolean(String name, String text, String trimmed) {
        if (trimmed.equalsIgnoreCase("true")) {
            return true;
        }
        if (trimmed.equalsIgnoreCase("false")) {
            return false;
        }
        throw InvalidConfigException.of(name, text, "Expected value to be either true or false");
    }
}
