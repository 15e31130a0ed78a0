package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicEvent;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.classic.state.ClassicState;
import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.part.ClassicRequests;
import io.ottla.broker.coordinator.group.part.CommitClaim;
import io.ottla.broker.coordinator.group.part.CommitPermission;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.GroupPart;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.MemberLost;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.SyncGroupRequest;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The classic groups of a coordinator. Passes each request, timer and event to the class that handles it. Owned by the
 * {@code GroupMachine}.
 */
public final class ClassicPart implements GroupPart, ClassicRequests {
    private final ClassicGroups groups = new ClassicGroups();
    private final JoinGroup join;
    private final SyncGroup sync = new SyncGroup();
    private final Heartbeat heartbeat = new Heartbeat();
    private final LeaveGroup leave;
    private final ClassicTimeouts timeouts;

    public ClassicPart(ClassicSettings settings, MemberIds memberIds) {
        this.join = new JoinGroup(settings, memberIds);
        this.leave = new LeaveGroup(settings);
        this.timeouts = new ClassicTimeouts(settings);
    }

    public ClassicGroups groups() {
        return groups;
    }

    @Override
    public boolean has(String groupId) {
        return groups.find(groupId).isPresent();
    }

    @Override
    public SortedSet<String> groupIds() {
        return groups.ids();
    }

    private ClassicGroup group(String groupId) {
        return groups.find(groupId).orElseThrow();
    }

    @Override
    public GroupFacts facts(String groupId) {
        ClassicGroup group = group(groupId);
        return new GroupFacts(
                GroupType.CLASSIC,
                group.generation().protocolType().orElse(""),
                group.state().text(),
                group.is(ClassicState.EMPTY),
                DeleteGroup.refusal(groups, groupId).orElse(ErrorCode.NONE),
                OffsetChecks.deleteRefusal(group).orElse(ErrorCode.NONE),
                group::isSubscribedTo,
                OffsetChecks.expiry(group));
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> joinGroup(
            GroupCommand.Request<JoinGroupRequest> request, long nowMs) {
        return join.decide(groups, request, nowMs);
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> syncGroup(
            GroupCommand.Request<SyncGroupRequest> request, long nowMs) {
        return sync.decide(groups, request, nowMs);
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> heartbeat(
            GroupCommand.Request<HeartbeatRequest> request, long nowMs) {
        return heartbeat.decide(groups, request.message(), nowMs);
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> leaveGroup(
            GroupCommand.Request<LeaveGroupRequest> request, long nowMs) {
        return leave.decide(groups, request, nowMs);
    }

    /**
     * Answers DescribeGroups for a classic group. If a client asks for several groups, {@code DescribeGroupsHandler}
     * makes one request for each.
     */
    @Override
    public Optional<CoordinatorDecision<GroupEvent, ApiMessage>> decideIfOwn(
            GroupCommand.Request<?> request, long nowMs) {
        if (!(request.message() instanceof DescribeGroupsRequest describe)
                || !has(describe.groups().getFirst())) {
            return Optional.empty();
        }
        DescribeGroupsResponse.DescribedGroup group = DescribeGroup.describe(
                groups, describe.groups().getFirst(), request.caller().apiVersion());
        return Optional.of(CoordinatorDecision.reply(new DescribeGroupsResponse().groups(List.of(group))));
    }

    @Override
    public Optional<CoordinatorDecision<GroupEvent, ApiMessage>> dueIfOwn(TimerCommand.Key timer, long nowMs) {
        return timer instanceof ClassicTimer own ? Optional.of(timeouts.due(groups, own, nowMs)) : Optional.empty();
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> loaded(long nowMs) {
        return timeouts.loaded(groups, nowMs);
    }

    @Override
    public Optional<MemberLost> lossBy(GroupEvent event, long nowMs) {
        return switch (event) {
            case ClassicEvent.MemberRemoved gone -> loss(gone.groupId(), gone.memberId(), nowMs);
            case ClassicEvent.StaticMemberReplaced gone -> loss(gone.groupId(), gone.oldMemberId(), nowMs);
            default -> Optional.empty();
        };
    }

    private Optional<MemberLost> loss(String groupId, String memberId, long nowMs) {
        return groups.find(groupId)
                .filter(group ->
                        group.generation().isConsumers() && group.roster().contains(memberId))
                .flatMap(group ->
                        ConsumerMetadata.assignment(group.member(memberId).assignment()))
                .map(assignment -> assignment.assignedPartitions().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .filter(index -> index >= 0)
                                .map(index -> new TopicPartition(topic.topic(), index)))
                        .distinct()
                        .toList())
                .map(partitions -> new MemberLost(groupId, partitions, nowMs));
    }

    @Override
    public void apply(GroupEvent event) {
        groups.apply(event);
    }

    @Override
    public CommitPermission permitCommit(CommitClaim claim, long nowMs) {
        ClassicGroup group = group(claim.groupId());
        if (claim.transactional()) {
            return permission(OffsetChecks.transactionalCommitRefusal(group, claim), List.of());
        }
        return permission(OffsetChecks.commitRefusal(group, claim), OffsetChecks.timersOfCommit(group, claim, nowMs));
    }

    private static CommitPermission permission(Optional<ErrorCode> refusal, List<TimerCommand> timers) {
        return refusal.isPresent()
                ? new CommitPermission.Refused(refusal.get())
                : new CommitPermission.Granted(CommitPermission.ANY_PARTITION, timers);
    }

    @Override
    public ErrorCode permitFetch(String groupId, String memberId, int memberEpoch) {
        return ErrorCode.NONE;
    }

    @Override
    public Removal removal(String groupId) {
        return new Removal(List.of(DeleteGroup.deleted(group(groupId))), List.of());
    }
}
