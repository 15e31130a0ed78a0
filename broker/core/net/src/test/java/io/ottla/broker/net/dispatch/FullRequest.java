package io.ottla.broker.net.dispatch;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.UnsupportedFieldVersion;
import io.ottla.wire.io.Uuid;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes requests of any API and version, for {@code RefusedVersionsTest}. Fields of type {@code byte} are 1, since an
 * ACL with a resource type of 0 is malformed. Other fields, except lists, have their defaults.
 */
public final class FullRequest {
    private static final byte ONE = 1;
    private static final Map<Class<?>, Object> VALUES = Map.of(
            String.class,
            "a",
            Integer.class,
            0,
            Long.class,
            0L,
            Short.class,
            (short) 0,
            Byte.class,
            ONE,
            Uuid.class,
            new Uuid(1, 1));

    private final ApiMessage request;
    private final int version;
    private final Set<Class<?>> filled;

    private FullRequest(ApiKey key, int version, Set<Class<?>> filled) throws ReflectiveOperationException {
        this.request = Class.forName("io.ottla.wire.message." + key.apiName() + "Request")
                .asSubclass(ApiMessage.class)
                .getConstructor()
                .newInstance();
        this.version = version;
        this.filled = filled;
        fill(request);
    }

    /** Makes a request whose lists have one element each. */
    public static ApiMessage of(ApiKey key, int version) throws ReflectiveOperationException {
        return new FullRequest(key, version, Set.of(byte.class, List.class)).request;
    }

    /** Makes a request whose lists are empty or null. */
    public static ApiMessage withoutElements(ApiKey key, int version) throws ReflectiveOperationException {
        return new FullRequest(key, version, Set.of(byte.class)).request;
    }

    private void fill(Object part) throws ReflectiveOperationException {
        List<Method> setters = Arrays.stream(part.getClass().getMethods())
                .filter(method -> method.getParameterCount() == 1 && filled.contains(method.getParameterTypes()[0]))
                .filter(method -> !method.getName().equals("unknownTaggedFields"))
                .sorted(Comparator.comparing(Method::getName))
                .toList();
        for (Method setter : setters) {
            Object before = part.getClass().getMethod(setter.getName()).invoke(part);
            boolean isList = setter.getParameterTypes()[0] == List.class;
            Object value = isList ? element(setter) : ONE;
            setter.invoke(part, isList ? List.of(value) : value);
            if (!isInVersion()) {
                setter.invoke(part, before);
            } else if (!VALUES.containsKey(value.getClass())) {
                fill(value);
            }
        }
    }

    private static Object element(Method setter) throws ReflectiveOperationException {
        ParameterizedType list = (ParameterizedType) setter.getGenericParameterTypes()[0];
        Class<?> type = (Class<?>) list.getActualTypeArguments()[0];
        Object value = VALUES.get(type);
        return value == null ? type.getConstructor().newInstance() : value;
    }

    private boolean isInVersion() {
        try {
            return Encoder.encode(request, version).hasRemaining();
        } catch (UnsupportedFieldVersion e) {
            return false;
        }
    }
}
