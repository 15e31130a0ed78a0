package io.ottla.broker.coordinator.group.part;

/** The start of the retention time of a group's committed offsets. */
public sealed interface OffsetExpiry {
    /** No offset expires, because the group's members may use any of them. */
    record Never() implements OffsetExpiry {}

    /** The retention time of each offset starts with its commit. */
    record SinceCommit() implements OffsetExpiry {}

    /**
     * The retention time of each offset starts with its commit, but not before the group lost its last member.
     *
     * @param timestampMs the time at which the group lost its last member
     */
    record Since(long timestampMs) implements OffsetExpiry {}
}
