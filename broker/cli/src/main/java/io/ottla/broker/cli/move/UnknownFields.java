package io.ottla.broker.cli.move;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.Message;
import io.ottla.wire.io.RawTaggedField;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects the tagged fields of records that this release does not know. A newer Kafka may add such a field without a new
 * version of the record, and a reader then skips it without an error.
 */
final class UnknownFields {
    /** The fields that Ottla adds to the records of partitions and controllers. */
    private static final Set<Integer> OTTLAS_OWN =
            Set.copyOf(List.of(PrivateTags.ABSENT_LOGS, PrivateTags.HAND_OVER, PrivateTags.CONTROLLER_RACK));

    private final Map<Class<?>, List<Method>> accessors = new HashMap<>();
    private final SortedSet<String> found = new TreeSet<>();

    /** Returns texts such as "the unknown field 7 of TopicRecord". */
    SortedSet<String> found() {
        return found;
    }

    /** Searches a record, and all structures in it. */
    void searchIn(Object message) {
        for (Method accessor : accessors.computeIfAbsent(message.getClass(), UnknownFields::accessorsOf)) {
            try {
                search(accessor.invoke(message), message);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot call " + accessor, e);
            }
        }
    }

    private void search(Object value, Object owner) {
        if (value instanceof List<?> list) {
            list.forEach(element -> search(element, owner));
        } else if (value != null && isStructure(value.getClass())) {
            searchIn(value);
        } else if (value instanceof RawTaggedField field && !OTTLAS_OWN.contains(field.tag())) {
            found.add("the unknown field " + field.tag() + " of "
                    + owner.getClass().getSimpleName());
        }
    }

    /** A structure is a class inside the class of its record. */
    private static boolean isStructure(Class<?> type) {
        return Message.class.isAssignableFrom(type.getNestHost());
    }

    /** The accessors of lists and structures, among them that of the unknown fields. */
    private static List<Method> accessorsOf(Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getParameterCount() == 0)
                .filter(method -> method.getReturnType() == List.class
                        || (method.getReturnType() != type && isStructure(method.getReturnType())))
                .toList();
    }
}
