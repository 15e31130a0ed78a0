package io.ottla.broker.coordinator.group.part;

/**
 * The heap that one item of a group takes after an event. It replaces the item's former weight.
 *
 * @param bytes 0 if the item is gone
 */
public record Weight(GroupType type, String groupId, Item item, long bytes) {
    /** @param name a member's id or a regular expression; empty for an aspect that a group has once */
    public record Item(Aspect aspect, String name) implements Comparable<Item> {
        /** The group itself. All other items go with it. */
        public static final Item GROUP = new Item(Aspect.GROUP, "");

        @Override
        public int compareTo(Item other) {
            return aspect == other.aspect ? name.compareTo(other.name) : aspect.compareTo(other.aspect);
        }
    }

    public enum Aspect {
        GROUP,
        MEMBER,
        TARGET,
        ASSIGNMENT,
        REGEX,
        SHARE_PARTITIONS,
        TOPOLOGY,
        PLAN,
        FAILURES,
        GRAPH,
        REPORT
    }

    public boolean removesGroup() {
        return bytes == 0 && item.aspect() == Aspect.GROUP;
    }
}
