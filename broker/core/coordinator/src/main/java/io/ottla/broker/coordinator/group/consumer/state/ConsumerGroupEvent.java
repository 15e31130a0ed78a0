package io.ottla.broker.coordinator.group.consumer.state;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import java.util.function.Function;

/** Events of consumer groups that are not stored, and so are lost when the coordinator moves. */
public sealed interface ConsumerGroupEvent extends GroupEvent.Volatile {

    /**
     * The hash of the group's topics was compared with the stored hash. A new hash means that the partitions must be
     * assigned anew. The next comparison is due at {@code dueMs}, or as soon as a topic changes.
     */
    record TopicsCompared(String groupId, long dueMs) implements ConsumerGroupEvent {
        /** The event for a comparison at {@code nowMs}. If no topic changes, the next comparison is weeks later. */
        public static TopicsCompared at(String groupId, long nowMs) {
            return new TopicsCompared(groupId, nowMs + Integer.MAX_VALUE);
        }
    }

    /** A member of the classic protocol was told to join again. It must do so within its rebalance timeout. */
    record ToldToJoin(String groupId, String memberId) implements ConsumerGroupEvent {}

    /** A member of the classic protocol has joined. */
    record JoinedAgain(String groupId, String memberId) implements ConsumerGroupEvent {}

    /**
     * The configuration of the broker or of a group has changed.
     *
     * @param timings finds the timing of a group by its id
     */
    record SettingsChanged(ConsumerGroupSettings settings, Function<String, GroupTiming> timings)
            implements ConsumerGroupEvent {}
}
