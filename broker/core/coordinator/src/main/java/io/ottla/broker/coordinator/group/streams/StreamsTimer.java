package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.runtime.TimerCommand;

/** The timers of streams groups. Each removes a member when it is due. */
sealed interface StreamsTimer extends TimerCommand.Key {
    String groupId();

    String memberId();

    /** Due when a member has sent no heartbeat within the session timeout. */
    record Session(String groupId, String memberId) implements StreamsTimer {}

    /** Due when a member has not given up tasks within its rebalance timeout. */
    record Revocation(String groupId, String memberId) implements StreamsTimer {}
}
