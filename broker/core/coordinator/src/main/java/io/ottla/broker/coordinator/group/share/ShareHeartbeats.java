package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import io.ottla.wire.message.ShareGroupHeartbeatResponse;
import io.ottla.wire.message.ShareGroupHeartbeatResponse.Assignment;
import io.ottla.wire.message.ShareGroupHeartbeatResponse.TopicPartitions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides on ShareGroupHeartbeat. The member epoch tells what the member wants: 0 to join, -1 to leave, and any other
 * to stay. Used by {@link ShareGroupPart}; changes no state itself.
 */
record ShareHeartbeats(ShareGroups groups, Surroundings surroundings, StateJobs jobs) {
    private static final int JOINS = 0;
    private static final int LEAVES = -1;

    CoordinatorDecision<GroupEvent, ApiMessage> decide(
            ShareGroupHeartbeatRequest request, GroupCommand.Caller caller, Draft draft) {
        Optional<Refusal> refusal = check(request);
        if (refusal.isPresent()) {
            return draft.reply(new ShareGroupHeartbeatResponse()
                    .errorCode(refusal.get().error().code())
                    .errorMessage(refusal.get().message()));
        }
        ShareGroup group = groups.find(request.groupId()).orElseGet(() -> new ShareGroup(request.groupId()));
        if (request.memberEpoch() == LEAVES) {
            remove(group, request.memberId(), draft);
            return draft.reply(new ShareGroupHeartbeatResponse()
                    .memberId(request.memberId())
                    .memberEpoch(LEAVES));
        }
        return draft.reply(stay(group, request, caller, draft));
    }

    private Optional<Refusal> check(ShareGroupHeartbeatRequest request) {
        String groupId = request.groupId();
        Optional<ShareGroup> group = groups.find(groupId);
        if (group.isEmpty()) {
            boolean creates = request.memberEpoch() == JOINS
                    && surroundings.facts(groupId).isEmpty();
            return creates ? Optional.empty() : Optional.of(surroundings.notFound(groupId, GroupType.SHARE));
        }
        ShareMember member = group.get().members().get(request.memberId());
        if (member == null) {
            return request.memberEpoch() == JOINS
                    ? checkRoom(group.get())
                    : Optional.of(new Refusal(ErrorCode.UNKNOWN_MEMBER_ID, "The group has no such member."));
        }
        if (request.memberEpoch() == LEAVES || member.assigned().accepts(request.memberEpoch())) {
            return Optional.empty();
        }
        return Optional.of(new Refusal(
                ErrorCode.FENCED_MEMBER_EPOCH,
                "The member has epoch " + member.assigned().epoch() + ", not " + request.memberEpoch()
                        + ". Give up all partitions and join again with epoch 0."));
    }

    private Optional<Refusal> checkRoom(ShareGroup group) {
        int sizeMax = surroundings.brokerValues().intValue("group.share.max.size");
        if (group.members().size() >= sizeMax) {
            return Optional.of(new Refusal(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "The group has reached its maximum of " + sizeMax + " members (group.share.max.size)."));
        }
        // The group stays empty while a client changes its offsets or deletes it.
        return group.job().filter(StateJob::isAwaited).map(job -> StateJobs.BUSY);
    }

    private ShareGroupHeartbeatResponse stay(
            ShareGroup group, ShareGroupHeartbeatRequest request, GroupCommand.Caller caller, Draft draft) {
        ShareMember before = group.memberOrNew(request.memberId());
        ShareMember member = before.with(before.client().updatedBy(request, caller));
        if (!member.equals(before)) {
            draft.happens(ShareRecords.client(group.groupId(), member));
        }
        ShareRebalance.Target target =
                new ShareRebalance(group, member, timing(group), surroundings, draft).advance(jobs);
        PartitionSet partitions = target.partitions().ofTopics(id -> member.subscribesTo(id, surroundings.topics()));
        ShareMember.Assigned assigned = before.assigned().next(target.epoch(), partitions);
        if (!assigned.equals(before.assigned())) {
            draft.happens(ShareRecords.assigned(group.groupId(), member.memberId(), assigned));
        }
        expectHeartbeat(group, member.memberId(), draft);
        // A client names its topics when it joins, and after an error.
        boolean tellsAssignment = request.subscribedTopicNames() != null
                || !partitions.equals(before.assigned().partitions());
        return new ShareGroupHeartbeatResponse()
                .memberId(member.memberId())
                .memberEpoch(assigned.epoch())
                .heartbeatIntervalMs(timing(group).heartbeatIntervalMs(target.nextInMs()))
                .assignment(tellsAssignment ? toResponse(partitions) : null);
    }

    private static Assignment toResponse(PartitionSet assigned) {
        return new Assignment()
                .topicPartitions(assigned.byTopic(
                        (id, partitions) -> new TopicPartitions().topicId(id).partitions(partitions)));
    }

    private GroupTiming timing(ShareGroup group) {
        return GroupTiming.of(surroundings.valuesOf(group.groupId()), "share");
    }

    void expectHeartbeat(ShareGroup group, String memberId, Draft draft) {
        draft.set(
                new ShareTimer.Session(group.groupId(), memberId),
                draft.nowMs() + timing(group).sessionTimeoutMs());
    }

    /** Removes a member that has left, or whose session has ended. */
    void remove(ShareGroup group, String memberId, Draft draft) {
        String groupId = group.groupId();
        draft.happens(ShareRecords.noMember(groupId, memberId));
        draft.cancel(new ShareTimer.Session(groupId, memberId));
        Map<String, ShareMember> rest = new TreeMap<>(group.members());
        rest.remove(memberId);
        if (rest.isEmpty()) {
            draft.happens(ShareRecords.epochOfEmpty(groupId, group.epoch() + 1));
        } else {
            long topicsHash = surroundings.hashOf(ShareMember.topicNamesOf(rest.values()));
            draft.happens(ShareRecords.epoch(groupId, group.epoch() + 1, topicsHash));
        }
    }
}
