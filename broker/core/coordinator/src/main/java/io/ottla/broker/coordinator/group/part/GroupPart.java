package io.ottla.broker.coordinator.group.part;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** The groups of one protocol, such as classic or consumer. Owned by a {@code GroupMachine}. */
public interface GroupPart {

    boolean has(String groupId);

    /** A view of the ids of all groups. */
    SortedSet<String> groupIds();

    GroupFacts facts(String groupId);

    /** Decides on a request that only this part can answer; empty for any other request. */
    Optional<CoordinatorDecision<GroupEvent, ApiMessage>> decideIfOwn(GroupCommand.Request<?> request, long nowMs);

    /** Decides on a command of this part's type. Parts without such commands need not override this method. */
    default CoordinatorDecision<GroupEvent, ApiMessage> decide(GroupCommand.OfPart command, long nowMs) {
        throw new IllegalArgumentException("groups of the type " + command.type() + " do not handle " + command);
    }

    /** Decides what to do when a timer of this part fires; empty for any other timer. */
    Optional<CoordinatorDecision<GroupEvent, ApiMessage>> dueIfOwn(TimerCommand.Key timer, long nowMs);

    /** Called when the log has been loaded, if the part exists by then. For example, starts the timers of all members. */
    CoordinatorDecision<GroupEvent, ApiMessage> loaded(long nowMs);

    /** Decides what to do after a change of the cluster. The {@link Surroundings} do not show the change yet. */
    default CoordinatorDecision<GroupEvent, ApiMessage> clusterChanged(GroupCommand.ClusterChanged change, long nowMs) {
        return CoordinatorDecision.nothing();
    }

    /** The member that an event will remove from one of this part's groups, if any. Call it before {@link #apply}. */
    default Optional<MemberLost> lossBy(GroupEvent event, long nowMs) {
        return Optional.empty();
    }

    /** Applies an event if it concerns this part, and ignores it otherwise. */
    void apply(GroupEvent event);

    /** Tells if a client may commit offsets for the group. */
    CommitPermission permitCommit(CommitClaim claim, long nowMs);

    /**
     * Tells if a client may read the group's offsets: {@link ErrorCode#NONE} when it may.
     *
     * @param memberId null for a client that is not a member
     * @param memberEpoch negative for a client that is not a member
     */
    ErrorCode permitFetch(String groupId, String memberId, int memberEpoch);

    /**
     * Returns the events and timer commands that delete a group, but not its offsets. The caller must check first that
     * the group may be deleted.
     */
    Removal removal(String groupId);

    /** The events that delete a group, and the cancellation of its timers. */
    record Removal(List<GroupEvent> events, List<TimerCommand> timers) {}
}
