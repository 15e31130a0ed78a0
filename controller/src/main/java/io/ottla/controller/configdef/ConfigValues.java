package io.ottla.controller.configdef;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The typed, valid values of a configuration by key. Asking for an unknown key or the wrong type throws an exception.
 * The map is not copied, so the caller must not change it later.
 */
public record ConfigValues(Map<String, Object> values) {

    /** The value, of any type; may be null. */
    public Object get(String name) {
        Object value = values.get(name);
        if (value == null && !values.containsKey(name)) {
            throw new IllegalArgumentException("no configuration key " + name);
        }
        return value;
    }

    public boolean booleanValue(String name) {
        return (Boolean) get(name);
    }

    public int intValue(String name) {
        return (Integer) get(name);
    }

    public long longValue(String name) {
        return (Long) get(name);
    }

    public double doubleValue(String name) {
        return (Double) get(name);
    }

    public String text(String name) {
        return (String) get(name);
    }

    /**
     * The text of a key; empty if it is blank. A settings file made from a template has a blank value where a variable
     * was not set.
     */
    public Optional<String> optionalText(String name) {
        return Optional.ofNullable(text(name)).filter(text -> !text.isBlank());
    }

    /** All values that are not null, as texts. */
    public Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        values.forEach((key, value) -> texts.compute(key, (any, none) -> ConfigType.format(value)));
        return texts;
    }

    public List<String> list(String name) {
        return ((List<?>) get(name)).stream().map(String.class::cast).toList();
    }
}
