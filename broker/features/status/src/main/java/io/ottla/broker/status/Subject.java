package io.ottla.broker.status;

/**
 * The thing that a finding is about. Of several, it is the first.
 *
 * @param node -1 for none
 * @param topic null for none, as with {@code group} and {@code rack}
 */
public record Subject(int node, String topic, String group, String rack) {
    public static final Subject CLUSTER = new Subject(-1, null, null);

    public Subject(int node, String topic, String group) {
        this(node, topic, group, null);
    }

    /** @param node the first of the rack's nodes that the finding is about */
    public static Subject ofRack(String name, int node) {
        return new Subject(node, null, null, name);
    }

    public static Subject ofNode(int id) {
        return new Subject(id, null, null);
    }

    public static Subject ofTopic(String name) {
        return new Subject(-1, name, null);
    }

    public static Subject ofGroup(String id) {
        return new Subject(-1, null, id);
    }
}
