package io.ottla.broker.monitoring.jmx;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/**
 * The attributes of a kind of bean, and how each is read. Many beans share one shape. Immutable.
 *
 * @param <T> the source of one bean's values
 */
final class Shape<T> {
    private final Map<String, Function<T, ?>> readers;
    private final MBeanInfo info;

    /** A shape without attributes. */
    Shape() {
        this(Map.of(), new MBeanAttributeInfo[0]);
    }

    private Shape(Map<String, Function<T, ?>> readers, MBeanAttributeInfo[] attributes) {
        this.readers = readers;
        this.info = new MBeanInfo(Bean.class.getName(), "A metric of Ottla", attributes, null, null, null);
    }

    /** The shape with the only attribute {@code Value}. */
    static <T> Shape<T> gauge(Function<T, ?> reader) {
        return new Shape<T>().with("Value", Object.class, reader);
    }

    /** Adds an attribute that is declared as a double. Kafka declares all those with names in lower case so, even texts. */
    Shape<T> with(String name, Function<T, ?> reader) {
        return with(name, double.class, reader);
    }

    Shape<T> with(String name, Class<?> declared, Function<T, ?> reader) {
        Map<String, Function<T, ?>> more = new HashMap<>(readers);
        more.put(name, reader);
        MBeanAttributeInfo[] attributes = Arrays.copyOf(info.getAttributes(), more.size());
        attributes[readers.size()] = new MBeanAttributeInfo(name, declared.getName(), name, true, false, false);
        return new Shape<>(more, attributes);
    }

    /** @param name has its keys in Kafka's order, since the rules of exporters match the text */
    Bean<T> bean(String name, T source) {
        try {
            return new Bean<>(new ObjectName(name), this, source);
        } catch (MalformedObjectNameException e) {
            throw new IllegalArgumentException(name + " is no name for an MBean", e);
        }
    }

    /** Empty if there is no such attribute. */
    Optional<Object> read(T source, String attribute) {
        return Optional.ofNullable(readers.get(attribute)).map(reader -> reader.apply(source));
    }

    MBeanInfo info() {
        return info;
    }
}
