package io.ottla.broker.testing;

import java.time.Duration;

/** Controls one group. */
public interface GroupControl {
    /**
     * Waits until the group has committed, or acknowledged, all records of its topics. These are the topics that its
     * members are assigned. Without members, they are the topics for which it has offsets. There must be at least one.
     */
    void awaitCaughtUp();

    void awaitCaughtUp(Duration timeout);

    /** Waits until the group has exactly this many members, and no rebalance is under way. */
    void awaitStable(int members);

    void awaitStable(int members, Duration timeout);

    /**
     * Removes all members, as the end of their sessions would. They lose their partitions, and join again.
     *
     * @throws IllegalStateException when the group has no members
     */
    void expireMembers();

    /**
     * Deletes the committed offsets, as {@code offsets.retention.minutes} would.
     *
     * @throws IllegalArgumentException when there is no such group, or it is a share group
     */
    void expireOffsets();
}
