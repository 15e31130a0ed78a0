package io.ottla.broker.config;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * For tests: lists all values within some objects, including those that {@code toString} hides, such as passwords. It
 * leaves out the raw keys of a configuration, and the identities of objects.
 */
final class FieldValues {
    private final List<String> values = new ArrayList<>();
    private final Set<Object> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());

    private FieldValues() {}

    static List<String> of(Object... objects) {
        FieldValues found = new FieldValues();
        found.add(List.of(objects));
        return found.values;
    }

    private void add(Object value) {
        switch (value) {
            case null -> values.add("null");
            case String text -> values.add(text);
            case Key key -> values.add(Arrays.toString(key.getEncoded()));
            case BrokerConfigs raw -> {}
            case ConfigValues raw -> {}
            case Enum<?> constant -> values.add(constant.name());
            case Optional<?> optional -> add(optional.orElse(null));
            case Collection<?> collection -> collection.forEach(this::add);
            case Map<?, ?> map ->
                map.forEach((key, entry) -> {
                    add(key);
                    add(entry);
                });
            default -> addObject(value);
        }
    }

    private void addObject(Object object) {
        if (!object.getClass().getName().startsWith("io.ottla.")) {
            values.add(object.toString().replaceAll("@\\p{XDigit}+\\b", ""));
        } else if (enclosing.add(object)) {
            values.add(object.getClass().getSimpleName());
            for (Field field : object.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    add(read(field, object));
                }
            }
            enclosing.remove(object);
        }
    }

    private static Object read(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }
}
