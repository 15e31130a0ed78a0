package io.ottla.broker.coordinator.group.consumer;

import io.ottla.broker.coordinator.group.consumer.change.ConsumerGroupTimer;
import io.ottla.broker.coordinator.group.consumer.change.ConsumerRecords;
import io.ottla.broker.coordinator.group.consumer.change.GroupLookup;
import io.ottla.broker.coordinator.group.consumer.change.MemberAdmission;
import io.ottla.broker.coordinator.group.consumer.change.MemberRemovals;
import io.ottla.broker.coordinator.group.consumer.change.MemberUpdates;
import io.ottla.broker.coordinator.group.consumer.change.ReportedPartitions;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.CurrentAssignment;
import io.ottla.broker.coordinator.group.consumer.state.HeldPartitions;
import io.ottla.broker.coordinator.group.consumer.state.MemberMetadata;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupCommand.Caller;
import io.ottla.broker.coordinator.group.part.GroupCommand.Request;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse.Assignment;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse.TopicPartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides on ConsumerGroupHeartbeat, versions 0 to 1. The member epoch tells what the member wants: 0 to join, -1 to
 * leave, -2 to leave for a while as a static member, and any other to stay. Used by {@link ConsumerGroupPart}; changes
 * no state itself.
 */
final class ConsumerGroupHeartbeats {
    private final ConsumerGroups groups;
    private final GroupLookup lookup;
    private final Supplier<String> newMemberIds;
    private final MemberUpdates updates;
    private final MemberRemovals removals;

    ConsumerGroupHeartbeats(
            ConsumerGroups groups,
            GroupLookup lookup,
            Supplier<String> newMemberIds,
            MemberUpdates updates,
            MemberRemovals removals) {
        this.groups = groups;
        this.lookup = lookup;
        this.newMemberIds = newMemberIds;
        this.updates = updates;
        this.removals = removals;
    }

    /** @param ofRegex the refusal of the request's regular expression; empty if that is valid or absent */
    CoordinatorDecision<GroupEvent, ApiMessage> decide(
            Request<ConsumerGroupHeartbeatRequest> request, Optional<Refusal> ofRegex, long nowMs) {
        ConsumerGroupHeartbeatRequest message = request.message();
        Optional<Refusal> invalid = HeartbeatRules.check(
                message, request.caller().apiVersion(), groups.settings().assignors());
        if (invalid.isPresent()) {
            return refuse(invalid.get());
        }
        return message.memberEpoch() < 0 ? leave(message, nowMs) : stay(message, request.caller(), ofRegex, nowMs);
    }

    private static CoordinatorDecision<GroupEvent, ApiMessage> refuse(Refusal refusal) {
        return CoordinatorDecision.reply(new ConsumerGroupHeartbeatResponse()
                .errorCode(refusal.error().code())
                .errorMessage(refusal.message()));
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> stay(
            ConsumerGroupHeartbeatRequest message, Caller caller, Optional<Refusal> ofRegex, long nowMs) {
        Draft draft = new Draft(nowMs);
        return switch (lookup.find(message.groupId(), message.memberEpoch() == 0, draft)) {
            case GroupLookup.NotFound none -> refuse(none.refusal());
            case GroupLookup.Found found -> stay(found.group(), message, caller, ofRegex, draft);
        };
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> stay(
            ConsumerGroup group,
            ConsumerGroupHeartbeatRequest message,
            Caller caller,
            Optional<Refusal> ofRegex,
            Draft draft) {
        if (!group.hasRoomFor(
                message.memberId(), message.instanceId(), groups.settings().maxSize())) {
            return refuse(new Refusal(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "The group has reached its maximum of " + groups.settings().maxSize() + " members."));
        }
        String memberId = message.memberId().isEmpty() ? newMemberIds.get() : message.memberId();
        return switch (MemberAdmission.of(group, memberId, message)) {
            case MemberAdmission.Refused refused -> refuse(refused.refusal());
            case MemberAdmission.Admitted admitted ->
                ofRegex.isPresent() && group.subscriptions().membersWanting(message.subscribedTopicRegex()) == 0
                        ? refuse(ofRegex.get())
                        : update(group, admitted, message, caller, draft);
        };
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> update(
            ConsumerGroup group,
            MemberAdmission.Admitted admitted,
            ConsumerGroupHeartbeatRequest message,
            Caller caller,
            Draft draft) {
        ConsumerMember before = admitted.member();
        MemberMetadata metadata = before.metadata().updatedBy(message, caller);
        Optional<ReportedPartitions> reported = ReportedPartitions.in(message);
        return switch (updates.decide(group, admitted.to(metadata), reported, caller, draft)) {
            case MemberUpdates.Refused refused -> refuse(refused.refusal());
            case MemberUpdates.Updated updated -> {
                boolean isFullRequest = message.rebalanceTimeoutMs() != -1
                        && (message.subscribedTopicNames() != null || message.subscribedTopicRegex() != null)
                        && message.topicPartitions() != null;
                HeldPartitions assigned = updated.member().current().assigned();
                boolean tellsAssignment = message.memberEpoch() == 0
                        || isFullRequest
                        || !assigned.equals(before.current().assigned());
                yield draft.reply(new ConsumerGroupHeartbeatResponse()
                        .memberId(updated.member().memberId())
                        .memberEpoch(updated.member().epoch())
                        .heartbeatIntervalMs(heartbeatIntervalMs(group, updated))
                        .assignment(tellsAssignment ? toResponse(assigned) : null));
            }
        };
    }

    /**
     * While the next target has to wait, members come back when it is certainly due. The time that is left would be
     * shorter, but a repeated request must get the same answer.
     */
    private int heartbeatIntervalMs(ConsumerGroup group, MemberUpdates.Updated updated) {
        GroupTiming timing = groups.timing(group.groupId());
        return updated.targetEpoch() < updated.groupEpoch()
                ? timing.heartbeatIntervalMs(timing.assignmentIntervalMs())
                : timing.heartbeatIntervalMs();
    }

    private static Assignment toResponse(HeldPartitions assigned) {
        List<TopicPartitions> topics = new ArrayList<>();
        assigned.epochs()
                .forEach((topic, partitions) -> topics.add(
                        new TopicPartitions().topicId(topic).partitions(new ArrayList<>(partitions.keySet()))));
        return new Assignment().topicPartitions(topics);
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> leave(ConsumerGroupHeartbeatRequest message, long nowMs) {
        Optional<ConsumerGroup> group = groups.find(message.groupId());
        if (group.isEmpty()) {
            return refuse(lookup.absence(message.groupId()));
        }
        Optional<ConsumerMember> member = message.instanceId() == null
                ? group.get().member(message.memberId())
                : group.get().staticMember(message.instanceId());
        if (member.isEmpty()) {
            return refuse(new Refusal(ErrorCode.UNKNOWN_MEMBER_ID, "The group has no such member."));
        }
        if (message.instanceId() != null) {
            Optional<Refusal> fenced =
                    MemberAdmission.checkInstance(member.get(), message.memberId(), message.instanceId());
            if (fenced.isPresent()) {
                return refuse(fenced.get());
            }
        }
        boolean comesBack = message.instanceId() != null && message.memberEpoch() == CurrentAssignment.AWAY;
        if (comesBack) {
            return goAway(group.get(), member.get(), nowMs);
        }
        Draft draft = new Draft(nowMs);
        removals.remove(group.get(), List.of(member.get()), draft);
        return draft.reply(farewell(member.get().memberId(), message.memberEpoch()));
    }

    /**
     * Keeps the member's partitions until its session times out. Partitions that the member was told to give up are
     * free at once.
     */
    private static CoordinatorDecision<GroupEvent, ApiMessage> goAway(
            ConsumerGroup group, ConsumerMember member, long nowMs) {
        CurrentAssignment held = member.current();
        ConsumerMember away = member.with(new CurrentAssignment(
                held.state(),
                CurrentAssignment.AWAY,
                held.previousMemberEpoch(),
                held.assigned().allSince(0),
                HeldPartitions.NONE));
        Draft draft = new Draft(nowMs);
        if (!away.equals(member)) {
            draft.happens(ConsumerRecords.current(group.groupId(), away));
        }
        draft.cancel(new ConsumerGroupTimer.Revocation(group.groupId(), member.memberId()));
        return draft.reply(farewell(member.memberId(), CurrentAssignment.AWAY));
    }

    private static ApiMessage farewell(String memberId, int epoch) {
        return new ConsumerGroupHeartbeatResponse().memberId(memberId).memberEpoch(epoch);
    }
}
