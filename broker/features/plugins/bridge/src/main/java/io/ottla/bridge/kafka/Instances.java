package io.ottla.bridge.kafka;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Configurable;

/** Makes objects of the classes that the settings name. */
final class Instances {
    private Instances() {}

    static <T> T configured(String className, Class<T> kind, Map<String, ?> configs)
            throws ReflectiveOperationException {
        return configured(load(className.strip()), kind, configs);
    }

    static <T> T configured(Class<?> type, Class<T> kind, Map<String, ?> configs) throws ReflectiveOperationException {
        T instance = of(type, kind);
        if (instance instanceof Configurable configurable) {
            configurable.configure(new HashMap<>(configs));
        }
        return instance;
    }

    static <T> T of(Class<?> type, Class<T> kind) throws ReflectiveOperationException {
        if (!kind.isAssignableFrom(type)) {
            throw new ClassCastException(type.getName() + " must implement " + kind.getName());
        }
        return kind.cast(type.getConstructor().newInstance());
    }

    /** Tells if an object has a type that the program around an embedded broker may lack. */
    static boolean isA(Object instance, String typeName) {
        try {
            return load(typeName).isInstance(instance);
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Thread.currentThread().getContextClassLoader().loadClass(name);
    }
}
