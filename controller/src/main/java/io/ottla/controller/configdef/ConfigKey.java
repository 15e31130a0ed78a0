package io.ottla.controller.configdef;

import java.util.LinkedHashSet;
import java.util.List;

/**
 * The definition of a configuration key. Immutable.
 *
 * @param required the key has no default and must be set
 * @param defaultValue the typed default, which may be null
 * @param rule the check for its values
 * @param updateMode tells if a running broker accepts changes
 * @param internal the key is undocumented, and hidden unless it is set
 */
public record ConfigKey(
        String name,
        ConfigType type,
        boolean required,
        Object defaultValue,
        ConfigRule rule,
        Importance importance,
        UpdateMode updateMode,
        boolean internal) {

    /**
     * Converts a text to a typed value and checks it.
     *
     * @param text null if the key is set to null
     * @throws InvalidConfigException when the value is invalid
     */
    public Object parse(String text) {
        Object value = text == null ? null : parseUnchecked(text);
        rule.check(name, value);
        return value;
    }

    /** Converts a stored text, whose value may break today's rule. Like {@link #parse}, it drops a list's repeated entries. */
    Object parseUnchecked(String text) {
        Object value = type.parse(name, text);
        return rule instanceof ConfigRule.ListOf && value instanceof List<?> list
                ? List.copyOf(new LinkedHashSet<>(list))
                : value;
    }

    /**
     * The typed default.
     *
     * @throws InvalidConfigException when the key is required
     */
    public Object valueWhenUnset() {
        if (required) {
            throw new InvalidConfigException(
                    "Missing required configuration \"" + name + "\" which has no default value.");
        }
        return defaultValue;
    }

    /** The text of the default; null when there is none. */
    public String defaultText() {
        return ConfigType.format(defaultValue);
    }

    public boolean sensitive() {
        return type == ConfigType.PASSWORD;
    }
}
