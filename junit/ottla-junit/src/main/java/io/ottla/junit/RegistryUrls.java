package io.ottla.junit;

import io.ottla.broker.cluster.OttlaCluster;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;

/** Provides the values for {@link SchemaRegistryUrl}. */
final class RegistryUrls {
    private RegistryUrls() {}

    static String of(OttlaCluster cluster) {
        return cluster.schemaRegistryUrl()
                .orElseThrow(
                        () -> new ExtensionConfigurationException(
                                "the schema registry is off; write @OttlaTest(schemas = true), or call schemas() on the extension"));
    }

    static void setStaticFields(Class<?> test, Supplier<OttlaCluster> cluster) {
        fields(test, true).forEach(field -> set(field, null, of(cluster.get())));
    }

    static void setFields(Object test, Supplier<OttlaCluster> cluster) {
        fields(test.getClass(), false).forEach(field -> set(field, test, of(cluster.get())));
    }

    private static List<Field> fields(Class<?> test, boolean areStatic) {
        return AnnotationSupport.findAnnotatedFields(test, SchemaRegistryUrl.class).stream()
                .filter(field -> Modifier.isStatic(field.getModifiers()) == areStatic)
                .toList();
    }

    private static void set(Field field, Object test, String url) {
        if (field.getType() != String.class || Modifier.isFinal(field.getModifiers())) {
            throw new ExtensionConfigurationException(
                    "@SchemaRegistryUrl needs a field of type String that is not final: " + field);
        }
        try {
            field.setAccessible(true);
            field.set(test, url);
        } catch (IllegalAccessException e) {
            throw new ExtensionConfigurationException("cannot set " + field, e);
        }
    }
}
