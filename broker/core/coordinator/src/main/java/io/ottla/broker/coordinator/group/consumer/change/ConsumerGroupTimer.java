package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.part.GroupCommand.Caller;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import java.util.List;

/** The timers of consumer groups. */
public sealed interface ConsumerGroupTimer extends TimerCommand.Key {

    /** Due when a member has sent no heartbeat within its session timeout. */
    record Session(String groupId, String memberId) implements ConsumerGroupTimer {}

    /** Due when a member has not given up partitions in time. */
    record Revocation(String groupId, String memberId) implements ConsumerGroupTimer {}

    /** Due when a member of the classic protocol was told to join again, and has not done so in time. */
    record ClassicJoin(String groupId, String memberId) implements ConsumerGroupTimer {}

    /** Due when a member of the classic protocol has joined, but has not fetched its assignment in time. */
    record ClassicSync(String groupId, String memberId) implements ConsumerGroupTimer {}

    /**
     * Due at once. Matches the group's regular expressions against all topics. A heartbeat sets this timer, and is
     * answered without waiting for the matches.
     *
     * @param caller the client that sent the heartbeat. Topics that this client has no permission to see do not match
     */
    record RegexLookup(String groupId, Caller caller) implements ConsumerGroupTimer {}

    /** Returns the commands that cancel all timers of a member. */
    static List<TimerCommand> cancelAll(String groupId, String memberId) {
        return List.of(
                new TimerCommand.Cancel(new Session(groupId, memberId)),
                new TimerCommand.Cancel(new Revocation(groupId, memberId)),
                new TimerCommand.Cancel(new ClassicJoin(groupId, memberId)),
                new TimerCommand.Cancel(new ClassicSync(groupId, memberId)));
    }
}
