package io.ottla.junit.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * System properties with the address of a running broker. When the broker is closed, the properties get back their
 * earlier values. An earlier value may be the address of another broker. This address is restored only if the other
 * broker still runs. Owned by one {@link EmbeddedCluster}.
 */
final class AddressProperties {

    /**
     * The latest value that this class has set for each property. Shared by the whole JVM, as system properties are.
     */
    private static final Map<String, Value> LATEST = new ConcurrentHashMap<>();

    private final List<Value> own = new ArrayList<>();

    void set(String name, String address) {
        own.add(LATEST.compute(name, (key, latest) -> {
            String found = System.getProperty(name);
            boolean isOurs = latest != null && latest.text.equals(found);
            System.setProperty(name, address);
            return new Value(name, address, isOurs ? latest : new Value(name, found, null));
        }));
    }

    void restore() {
        own.forEach(value -> value.isOver = true);
        own.forEach(value -> LATEST.computeIfPresent(value.name, (name, latest) -> restoredFrom(latest)));
        own.clear();
    }

    /**
     * Restores and returns the latest value whose broker still runs. If none runs, restores the first value and returns
     * null.
     */
    private static Value restoredFrom(Value latest) {
        Value left = latest;
        while (left.isOver) {
            left = left.before;
        }
        // If other code has changed the property, the changed value stays.
        if (left != latest && Objects.equals(System.getProperty(latest.name), latest.text)) {
            left.putBack();
        }
        return left.before == null ? null : left;
    }

    /**
     * A present or earlier value of a property, linked to the one before it. The first one was set by other code, and
     * belongs to no broker.
     */
    private static final class Value {
        private final String name;
        private final String text;
        private final Value before;

        /** Set when the broker with this address is closed. */
        private volatile boolean isOver;

        private Value(String name, String text, Value before) {
            this.name = name;
            this.text = text;
            this.before = before;
        }

        private void putBack() {
            if (text == null) {
                System.clearProperty(name);
            } else {
                System.setProperty(name, text);
            }
        }
    }
}
