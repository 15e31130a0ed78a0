package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.runtime.TimerCommand;

/** The timers of classic groups. */
public sealed interface ClassicTimer extends TimerCommand.Key {
    String groupId();

    /** Fires when a member is silent for its session timeout, or when a new member does not join with its new id. */
    record Session(String groupId, String memberId) implements ClassicTimer {}

    /**
     * Ends the join phase with the members that have joined. Fires after their rebalance timeout, or after the delay of
     * a first rebalance.
     */
    record JoinPhase(String groupId) implements ClassicTimer {}

    /** Fires when members of the new generation have not sent SyncGroup in time. */
    record PendingSync(String groupId) implements ClassicTimer {}
}
