package io.ottla.broker.monitoring.jmx;

import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanInfo;
import javax.management.ObjectName;
import javax.management.ReflectionException;

/** A read-only MBean. Its values are read from {@code source} on the caller's thread. */
record Bean<T>(ObjectName name, Shape<T> shape, T source) implements DynamicMBean {
    private static final Shape<Supplier<?>> GAUGE = Shape.gauge(Supplier::get);
    private static final Pattern PLAIN = Pattern.compile("[\\w%. \t-]*");

    static Bean<?> gauge(String name, Supplier<?> value) {
        return GAUGE.bean(name, value);
    }

    /** A text as the value of a key in a name: in quotes where Kafka has them. */
    static String quoted(String text) {
        return PLAIN.matcher(text).matches() ? text : ObjectName.quote(text);
    }

    @Override
    public Object getAttribute(String attribute) throws AttributeNotFoundException {
        return shape.read(source, attribute)
                .orElseThrow(() -> new AttributeNotFoundException(name + " has no attribute " + attribute));
    }

    @Override
    public AttributeList getAttributes(String[] attributes) {
        AttributeList found = new AttributeList(attributes.length);
        for (String attribute : attributes) {
            shape.read(source, attribute).ifPresent(value -> found.add(new Attribute(attribute, value)));
        }
        return found;
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(name + " is read-only");
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        return new AttributeList();
    }

    @Override
    public Object invoke(String operation, Object[] arguments, String[] signature) throws ReflectionException {
        throw new ReflectionException(new NoSuchMethodException(operation), name + " has no operations");
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        return shape.info();
    }
}
