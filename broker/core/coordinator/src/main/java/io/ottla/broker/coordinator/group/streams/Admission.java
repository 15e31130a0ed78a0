package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.state.StreamsMember;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;
import io.ottla.broker.coordinator.group.streams.topology.Topology;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import java.util.Optional;

/** Finds the member that a heartbeat is about, and checks that the sender may speak for it. */
final class Admission {
    private Admission() {}

    /** The member as the group knows it. A static member that comes back is known under its former id. */
    static Optional<StreamsMember> known(StreamsGroup group, StreamsGroupHeartbeatRequest request) {
        return Optional.ofNullable(request.instanceId())
                .flatMap(group::staticMember)
                .or(() -> group.member(request.memberId()));
    }

    /** Checks a member that joins. A member may join again under its id, as it does after a lost answer. */
    static Optional<Refusal> checkJoin(StreamsGroup group, StreamsGroupHeartbeatRequest request, int membersMax) {
        Optional<StreamsMember> known = known(group, request);
        if (known.isEmpty() && group.members().size() >= membersMax) {
            return refuse(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "The group has reached its maximum of " + membersMax
                            + " members. Use fewer threads, or raise group.streams.max.size.");
        }
        if (known.isPresent() && !known.get().memberId().equals(request.memberId())) {
            if (known.get().held().epoch() != HeldTasks.AWAY) {
                return refuse(
                        ErrorCode.UNRELEASED_INSTANCE_ID,
                        "The member " + known.get().memberId()
                                + " still has this instance id. Stop it, or wait until its session ends.");
            }
            if (group.member(request.memberId()).isPresent()) {
                return refuse(ErrorCode.INVALID_REQUEST, "Another member has this member id. Join with a new one.");
            }
        }
        return group.topology()
                .filter(own ->
                        own.epoch() <= request.topology().epoch() && !own.matches(Topology.of(request.topology())))
                .flatMap(
                        own -> refuse(
                                ErrorCode.INVALID_REQUEST,
                                "The topology of a streams group cannot change. Use a new application.id, or stop all instances and delete the group."));
    }

    /** Checks that the sender is a member. */
    static Optional<Refusal> checkIdentity(StreamsGroup group, StreamsGroupHeartbeatRequest request) {
        Optional<StreamsMember> member = request.instanceId() == null
                ? group.member(request.memberId())
                : group.staticMember(request.instanceId());
        if (member.isEmpty()) {
            return refuse(
                    ErrorCode.UNKNOWN_MEMBER_ID,
                    "Member " + request.memberId() + " is not a member of group " + group.groupId() + ".");
        }
        return member.get().memberId().equals(request.memberId())
                ? Optional.empty()
                : refuse(
                        ErrorCode.FENCED_INSTANCE_ID,
                        "The member " + member.get().memberId()
                                + " has taken over this instance id. Give each instance a group.instance.id of its own.");
    }

    /** Checks a member that stays. It may send its previous epoch if it has missed an answer, and has no task too many. */
    static Optional<Refusal> checkEpoch(StreamsGroup group, StreamsCommand.Heartbeat heartbeat) {
        if (group.topology().isEmpty()) {
            return refuse(ErrorCode.FENCED_MEMBER_EPOCH, "The group's topology is lost. The member must join again.");
        }
        HeldTasks held =
                group.member(heartbeat.request().memberId()).orElseThrow().held();
        int epoch = heartbeat.request().memberEpoch();
        boolean missedAnswer = epoch < held.epoch()
                && epoch == held.previousEpoch()
                && heartbeat.reported().filter(held.assigned()::covers).isPresent();
        if (epoch == held.epoch() || missedAnswer) {
            return Optional.empty();
        }
        return refuse(
                ErrorCode.FENCED_MEMBER_EPOCH,
                "The streams group member has a " + (epoch > held.epoch() ? "greater" : "smaller") + " member epoch ("
                        + epoch + ") than the one known by the group coordinator (" + held.epoch()
                        + "). The member must abandon all its partitions and rejoin.");
    }

    private static Optional<Refusal> refuse(ErrorCode error, String message) {
        return Optional.of(new Refusal(error, message));
    }
}
