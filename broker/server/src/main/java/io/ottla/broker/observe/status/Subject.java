package io.ottla.broker.observe.status;

/**
 * The thing that a finding is about. Of several, it is the first.
 *
 * @param node -1 for none
 * @param topic null for none, as with {@code group}
 */
public record Subject(int node, String topic, String group) {
    public static final Subject CLUSTER = new Subject(-1, null, null);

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
