package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.wire.io.Uuid;
import java.util.Map;

/**
 * Timers that remove offsets from all groups of a coordinator, in the order of the group ids. After many removals, a
 * new timer continues with the next group. In between, the coordinator can serve requests.
 */
sealed interface GroupTimer extends TimerCommand.Key {
    /** Sorts before all group ids. */
    String FIRST_GROUP = "";

    /** Removes expired offsets, and empty groups without offsets, from this group on. */
    record Expiry(String fromGroupId) implements GroupTimer {}

    /** Looks for {@link IdleOffsets}, from this group on. */
    record IdlePass(String fromGroupId) implements GroupTimer {}

    /** Removes the oldest {@link IdleOffsets} if memory is short. */
    record Eviction() implements GroupTimer {}

    /** Removes the offsets of deleted topics, from this group on. */
    record TopicsDeleted(Map<String, Uuid> topics, String fromGroupId) implements GroupTimer {}
}
