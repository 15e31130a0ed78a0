package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.runtime.TimerCommand;

/** The timers of share groups. */
sealed interface ShareTimer extends TimerCommand.Key {
    /** Due when a member has sent no heartbeat within its session timeout. */
    record Session(String groupId, String memberId) implements ShareTimer {}

    /** Due when the group gives up its running job. */
    record JobEnd(String groupId) implements ShareTimer {}

    /** Lets the next heartbeat begin a {@link StateJob.Check}. */
    record Check(String groupId) implements ShareTimer {}

    /** Lets all groups forget the topics that no longer exist. */
    record DeletedTopics() implements ShareTimer {}
}
