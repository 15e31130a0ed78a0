package io.ottla.broker.text.json;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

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

    public List<String> texts(String name) {
        List<?> all = get(name, List.class);
        return all.stream().map(String.class::cast).toList();
    }

    public List<Integer> integers(String name) {
        List<?> all = get(name, List.class);
        return all.stream().map(each -> Math.toIntExact((Long) each)).toList();
    }

    public <T> List<T> objects(String name, Function<JsonFields, T> reader) {
        List<?> all = get(name, List.class);
        return all.stream()
                .map(each -> reader.apply(new JsonFields((Map<?, ?>) each)))
                .toList();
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
