package io.ottla.storage.json;

import java.util.Map;

/** Reads the fields of a parsed object. A missing field, or one of another type, is an {@link IllegalArgumentException}. */
public record JsonFields(Map<?, ?> values) {

    public boolean has(String name) {
        return values.get(name) != null;
    }

    public <T> T get(String name, Class<T> type) {
        if (!type.isInstance(values.get(name))) {
            throw new IllegalArgumentException("it lacks a valid " + name);
        }
        return type.cast(values.get(name));
    }

    public JsonFields object(String name) {
        return new JsonFields(get(name, Map.class));
    }

    public String text(String name) {
        return get(name, String.class);
    }

    public long number(String name) {
        return get(name, Long.class);
    }

    /** @throws ArithmeticException when the number is too large */
    public int integer(String name) {
        return Math.toIntExact(number(name));
    }
}
