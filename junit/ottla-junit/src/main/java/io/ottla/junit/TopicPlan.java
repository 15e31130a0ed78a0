package io.ottla.junit;

import java.util.OptionalInt;

/** A topic to create before the first test. If {@code partitions} is empty, the broker's default applies. */
record TopicPlan(String name, OptionalInt partitions) {

    static TopicPlan parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            return new TopicPlan(text, OptionalInt.empty());
        }
        try {
            return new TopicPlan(text.substring(0, colon), OptionalInt.of(Integer.parseInt(text.substring(colon + 1))));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("\"" + text + "\" is not name or name:partitions", e);
        }
    }

    /** The topic in the form of {@code ottla.provision.topics}. */
    String declaration() {
        return partitions.isPresent() ? name + ":" + partitions.getAsInt() : name;
    }
}
