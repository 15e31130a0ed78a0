package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.CommitClaim;
import io.ottla.broker.coordinator.group.part.CommitPermission;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.GroupPart;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.OffsetExpiry;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.controller.image.ImageDelta;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.DeleteShareGroupOffsetsRequest;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.ShareGroupDescribeRequest;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The share groups of a coordinator. Passes each request, timer and event to the class that handles it. To the APIs for
 * committed offsets, a share group does not exist. Owned by the {@code GroupMachine}.
 */
public final class ShareGroupPart implements GroupPart {
    /** A new coordinator's first image may lack the newest topics. After this time, a missing topic is a deleted one. */
    private static final long IMAGE_LAG_MAX_MS = 60_000;

    private final ShareGroups groups = new ShareGroups();
    private final StateJobs jobs;
    private final ShareHeartbeats heartbeats;
    private final ShareOffsetChanges changes;
    private final ShareDescriptions descriptions;

    public ShareGroupPart(Surroundings surroundings) {
        jobs = new StateJobs(groups, surroundings);
        heartbeats = new ShareHeartbeats(groups, surroundings, jobs);
        changes = new ShareOffsetChanges(groups, surroundings, jobs);
        descriptions = new ShareDescriptions(groups, surroundings);
    }

    @Override
    public boolean has(String groupId) {
        return groups.find(groupId).isPresent();
    }

    @Override
    public SortedSet<String> groupIds() {
        return groups.ids();
    }

    private ShareGroup group(String groupId) {
        return groups.find(groupId).orElseThrow();
    }

    @Override
    public GroupFacts facts(String groupId) {
        ShareGroup group = group(groupId);
        return new GroupFacts(
                GroupType.SHARE,
                GroupType.SHARE.protocolName(),
                group.stateName(),
                group.isEmpty(),
                group.isEmpty() ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP,
                ErrorCode.GROUP_ID_NOT_FOUND,
                topic -> false,
                new OffsetExpiry.SinceCommit());
    }

    @Override
    public Optional<CoordinatorDecision<GroupEvent, ApiMessage>> decideIfOwn(
            GroupCommand.Request<?> request, long nowMs) {
        Draft draft = new Draft(nowMs);
        return switch (request.message()) {
            case ShareGroupHeartbeatRequest heartbeat ->
                Optional.of(heartbeats.decide(heartbeat, request.caller(), draft));
            case ShareGroupDescribeRequest describe ->
                Optional.of(
                        draft.reply(descriptions.describe(describe.groupIds().getFirst())));
            case DescribeShareGroupOffsetsRequest all ->
                Optional.of(draft.reply(
                        descriptions.namePartitions(all.groups().getFirst().groupId())));
            case AlterShareGroupOffsetsRequest alter -> Optional.of(changes.alter(alter, draft));
            case DeleteShareGroupOffsetsRequest delete -> Optional.of(changes.deleteOffsets(delete, draft));
            case DeleteGroupsRequest delete ->
                groups.find(delete.groupsNames().getFirst()).map(group -> changes.deleteGroup(group, draft));
            default -> Optional.empty();
        };
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> decide(GroupCommand.OfPart command, long nowMs) {
        Draft draft = new Draft(nowMs);
        jobs.finished((StateJob.Result) command, draft);
        return draft.nothing();
    }

    @Override
    public Optional<CoordinatorDecision<GroupEvent, ApiMessage>> dueIfOwn(TimerCommand.Key timer, long nowMs) {
        return timer instanceof ShareTimer own ? Optional.of(due(own, new Draft(nowMs))) : Optional.empty();
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> due(ShareTimer timer, Draft draft) {
        switch (timer) {
            case ShareTimer.Session session -> heartbeats.remove(group(session.groupId()), session.memberId(), draft);
            case ShareTimer.JobEnd end -> jobs.fail(group(end.groupId()), ErrorCode.COORDINATOR_NOT_AVAILABLE, draft);
            case ShareTimer.Check check -> draft.happens(new ShareGroups.CheckChanged(check.groupId(), true));
            case ShareTimer.DeletedTopics deleted -> {
                jobs.forgetDeletedTopics(draft);
                return draft.nothing().divisible();
            }
        }
        return draft.nothing();
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> loaded(long nowMs) {
        Draft draft = new Draft(nowMs);
        for (ShareGroup group : groups.all()) {
            draft.happens(new ShareGroups.CheckChanged(group.groupId(), true));
            group.members().keySet().forEach(memberId -> heartbeats.expectHeartbeat(group, memberId, draft));
        }
        draft.set(new ShareTimer.DeletedTopics(), nowMs + IMAGE_LAG_MAX_MS);
        return draft.nothing();
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> clusterChanged(GroupCommand.ClusterChanged change, long nowMs) {
        Draft draft = new Draft(nowMs);
        if (change.delta().stream()
                .flatMap(delta -> delta.topics().values().stream())
                .anyMatch(ImageDelta.Deleted.class::isInstance)) {
            draft.set(new ShareTimer.DeletedTopics(), nowMs);
        }
        return draft.nothing();
    }

    @Override
    public void apply(GroupEvent event) {
        groups.apply(event);
    }

    @Override
    public CommitPermission permitCommit(CommitClaim claim, long nowMs) {
        return new CommitPermission.Refused(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Override
    public ErrorCode permitFetch(String groupId, String memberId, int memberEpoch) {
        return ErrorCode.GROUP_ID_NOT_FOUND;
    }

    @Override
    public Removal removal(String groupId) {
        throw new IllegalStateException("the share group " + groupId + " can only be deleted after its states");
    }
}
