package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.classic.UnjoinedGroup;
import io.ottla.broker.coordinator.group.offset.LossBook;
import io.ottla.broker.coordinator.group.offset.Losses;
import io.ottla.broker.coordinator.group.offset.OffsetBook;
import io.ottla.broker.coordinator.group.offset.OffsetCommitDecider;
import io.ottla.broker.coordinator.group.offset.OffsetDeleteDecider;
import io.ottla.broker.coordinator.group.offset.OffsetFetchDecider;
import io.ottla.broker.coordinator.group.offset.OffsetRemoval;
import io.ottla.broker.coordinator.group.offset.OffsetReturn;
import io.ottla.broker.coordinator.group.offset.OffsetSettings;
import io.ottla.broker.coordinator.group.offset.TransactionalCommitDecider;
import io.ottla.broker.coordinator.group.part.CommitClaim;
import io.ottla.broker.coordinator.group.part.CommitPermission;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.GroupPart;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.MemberLost;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.runtime.TransactionalMachine;
import io.ottla.broker.metrics.MetricName;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.Moment;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.Spare;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.DeleteGroupsResponse;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.DescribeGroupsResponse.DescribedGroup;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetDeleteRequest;
import io.ottla.wire.message.OffsetDeleteResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.ottla.wire.message.OffsetFetchResponse;
import io.ottla.wire.message.SyncGroupRequest;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import io.ottla.wire.record.group.OffsetCommitKey;
import io.ottla.wire.record.group.OffsetCommitValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The state machine of a group coordinator, for one partition of {@code __consumer_offsets}. Each {@link GroupPart} has
 * the groups of one protocol. This class has the offsets of all groups, and deletes groups. Owned by its
 * {@code Coordinator}, which calls it on the partition's shard.
 *
 * <p>A client's request about several groups arrives as one command for each group.
 */
public final class GroupMachine implements TransactionalMachine<GroupCommand, GroupEvent, ApiMessage> {
    /** The first version of DescribeGroups with an error for unknown groups. Earlier versions answer "Dead". */
    private static final int FIRST_VERSION_WITH_GROUP_ID_NOT_FOUND = 6;

    private static final int GROUPS_OF_STEP = 500;
    /** About 20,000 offsets. */
    private static final int OFFSET_BYTES_OF_STEP = 4 << 20;

    private final ClassicRouter classic;
    private final OffsetSettings settings;
    private final OffsetBook offsets;
    private final LossBook losses;
    private final AllGroups groups;
    private final OffsetRemoval removal;
    private final GroupSurroundings surroundings;
    private final GroupWeights weights;
    private final IdleOffsets idle;

    /** Set before the first timer. */
    private Account account;

    /** Topics that were deleted while no coordinator ran. Their offsets stay until the next {@link #expire}. */
    private Set<Uuid> missingAtLoad = Set.of();

    GroupMachine(
            AllGroups groups,
            GroupSurroundings surroundings,
            ClassicRouter classic,
            OffsetSettings settings,
            GroupWeights weights) {
        this.weights = weights;
        this.groups = groups;
        this.surroundings = surroundings;
        this.classic = classic;
        this.settings = settings;
        this.offsets = groups.offsets();
        this.losses = new LossBook(offsets);
        this.removal = new OffsetRemoval(
                offsets,
                settings.keepsIdleOffsets() ? Long.MAX_VALUE : settings.retentionMs(),
                settings.notesFormerOffsets());
        this.idle = new IdleOffsets(groups, weights, settings.retentionMs());
    }

    // Requests.

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> decide(GroupCommand command, long nowMs) {
        return switch (command) {
            case GroupCommand.Request<?> request -> withLosses(decide(request, nowMs), nowMs);
            case GroupCommand.Audited audited -> OffsetAudit.addTo(decide(audited.request(), nowMs), audited, offsets);
            case GroupCommand.TransactionalCommit commit -> commit(commit, nowMs);
            case GroupCommand.ClusterChanged change -> clusterChanged(change, nowMs);
            case GroupCommand.ListFrom range -> CoordinatorDecision.reply(GroupListing.list(groups, idle, range));
            case GroupCommand.DropOffsets drop ->
                CoordinatorDecision.<GroupEvent, ApiMessage>reply(
                                removal.allOf(drop.groupId()), new OffsetDeleteResponse())
                        .divisible();
            case GroupCommand.OffsetsOfTopic asked -> new OffsetReturn(offsets, surroundings.topics()).find(asked);
            case GroupCommand.ReturnOffsets asked ->
                new OffsetReturn(offsets, surroundings.topics()).store(asked, this::takesOffsets, nowMs);
            case GroupCommand.OfPart own -> groups.use(own.type()).decide(own, nowMs);
        };
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> decide(GroupCommand.Request<?> request, long nowMs) {
        GroupCommand.Caller caller = request.caller();
        return switch (request.message()) {
            case JoinGroupRequest join -> classic.join(new GroupCommand.Request<>(caller, join), nowMs);
            case SyncGroupRequest sync ->
                classic.partFor(sync.groupId()).syncGroup(new GroupCommand.Request<>(caller, sync), nowMs);
            case HeartbeatRequest heartbeat ->
                classic.partFor(heartbeat.groupId()).heartbeat(new GroupCommand.Request<>(caller, heartbeat), nowMs);
            case LeaveGroupRequest leave ->
                classic.partFor(leave.groupId()).leaveGroup(new GroupCommand.Request<>(caller, leave), nowMs);
            case OffsetCommitRequest commit -> commit(commit, caller, nowMs);
            case OffsetFetchRequest fetch -> fetch(fetch, nowMs);
            case OffsetDeleteRequest delete -> deleteOffsets(delete, nowMs);
            case DescribeGroupsRequest describe ->
                askParts(request, nowMs).orElseGet(() -> describeOther(describe, caller));
            case DeleteGroupsRequest delete ->
                groups.partOf(delete.groupsNames().getFirst())
                        .flatMap(part -> part.decideIfOwn(request, nowMs))
                        .orElseGet(() -> delete(delete.groupsNames().getFirst(), nowMs));
            default ->
                groups.use(GroupTypes.ofRequest(request.message()))
                        .decideIfOwn(request, nowMs)
                        .orElseThrow();
        };
    }

    private boolean takesOffsets(String groupId) {
        return groups.facts(groupId)
                .filter(group -> group.type() == GroupType.SHARE)
                .isEmpty();
    }

    private Optional<CoordinatorDecision<GroupEvent, ApiMessage>> askParts(
            GroupCommand.Request<?> request, long nowMs) {
        for (GroupPart part : groups.parts()) {
            Optional<CoordinatorDecision<GroupEvent, ApiMessage>> decision = part.decideIfOwn(request, nowMs);
            if (decision.isPresent()) {
                return decision;
            }
        }
        return Optional.empty();
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> commit(
            OffsetCommitRequest request, GroupCommand.Caller caller, long nowMs) {
        CommitClaim claim = new CommitClaim(
                request.groupId(),
                request.memberId(),
                request.groupInstanceId(),
                request.generationIdOrMemberEpoch(),
                false,
                caller.apiVersion());
        return switch (groups.permitCommit(claim, nowMs)) {
            case CommitPermission.Granted granted -> new OffsetCommitDecider(settings).decide(request, granted, nowMs);
            case CommitPermission.Refused refused -> CoordinatorDecision.reject(refused.error());
        };
    }

    /** Decides on TxnOffsetCommit. Versions before 6 report an old epoch as {@code ILLEGAL_GENERATION}. */
    private CoordinatorDecision<GroupEvent, ApiMessage> commit(GroupCommand.TransactionalCommit commit, long nowMs) {
        TxnOffsetCommitRequest request = commit.request();
        CommitClaim claim = new CommitClaim(
                request.groupId(),
                request.memberId(),
                request.groupInstanceId(),
                request.generationIdOrMemberEpoch(),
                true,
                commit.caller().apiVersion());
        CoordinatorDecision<GroupEvent, ApiMessage> decision = switch (groups.permitCommit(claim, nowMs)) {
            case CommitPermission.Granted granted ->
                new TransactionalCommitDecider(settings).decide(commit, granted, nowMs);
            case CommitPermission.Refused refused -> CoordinatorDecision.reject(refused.error());
        };
        boolean stale = decision.outcome() instanceof Outcome.Reject<ApiMessage> refusal
                && refusal.error() == ErrorCode.STALE_MEMBER_EPOCH;
        return stale && !claim.knowsStaleMemberEpoch()
                ? CoordinatorDecision.reject(ErrorCode.ILLEGAL_GENERATION)
                : decision;
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> fetch(OffsetFetchRequest request, long nowMs) {
        OffsetFetchRequestGroup group = request.groups().getFirst();
        Optional<GroupPart> part = groups.partOf(group.groupId());
        ErrorCode refusal = part.map(found -> found.permitFetch(group.groupId(), group.memberId(), group.memberEpoch()))
                .orElse(ErrorCode.NONE);
        if (refusal == ErrorCode.GROUP_ID_NOT_FOUND) {
            return CoordinatorDecision.reply(
                    new OffsetFetchResponse().groups(List.of(OffsetFetchDecider.nothing(group))));
        }
        if (refusal != ErrorCode.NONE) {
            return CoordinatorDecision.reject(refusal);
        }
        var answer = new OffsetFetchDecider(offsets, surroundings.topics(), missingAtLoad, nowMs)
                .answer(group, request.requireStable());
        if (group.topics() == null && group.unknownTaggedFields().equals(Losses.WANTED)) {
            losses.addTo(answer, surroundings.topics(), nowMs);
        }
        return CoordinatorDecision.reply(new OffsetFetchResponse().groups(List.of(answer)));
    }

    /**
     * Deletes single offsets. A group that no member has joined exists only through its offsets, and would vanish with
     * the last one. So this also stores a record, which keeps such a group until {@link #expire} removes it.
     */
    private CoordinatorDecision<GroupEvent, ApiMessage> deleteOffsets(OffsetDeleteRequest request, long nowMs) {
        String groupId = request.groupId();
        Optional<GroupFacts> facts = groups.facts(groupId);
        if (facts.isEmpty()) {
            return CoordinatorDecision.reject(ErrorCode.GROUP_ID_NOT_FOUND);
        }
        CoordinatorDecision<GroupEvent, ApiMessage> deleted =
                new OffsetDeleteDecider(offsets).decide(request, facts.get());
        if (deleted.events().isEmpty() || groups.partOf(groupId).isPresent()) {
            return deleted.divisible();
        }
        List<GroupEvent> events = new ArrayList<>(deleted.events());
        events.add(UnjoinedGroup.stored(groupId, nowMs));
        return new CoordinatorDecision<>(events, deleted.outcome(), deleted.wakes(), deleted.timers()).divisible();
    }

    /** Answers DescribeGroups for a group that no part describes. */
    private CoordinatorDecision<GroupEvent, ApiMessage> describeOther(
            DescribeGroupsRequest request, GroupCommand.Caller caller) {
        String groupId = request.groups().getFirst();
        boolean hasOtherProtocol = groups.partOf(groupId).isPresent();
        boolean offsetsAlone = offsets.has(groupId) && !hasOtherProtocol;
        DescribedGroup described = new DescribedGroup().groupId(groupId).groupState(offsetsAlone ? "Empty" : "Dead");
        if (!offsetsAlone && caller.apiVersion() >= FIRST_VERSION_WITH_GROUP_ID_NOT_FOUND) {
            Refusal refusal = surroundings.notFound(groupId, GroupType.CLASSIC);
            described.errorCode(refusal.error().code()).errorMessage(refusal.message());
        }
        return CoordinatorDecision.reply(new DescribeGroupsResponse().groups(List.of(described)));
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> delete(String groupId, long nowMs) {
        Optional<GroupFacts> facts = groups.facts(groupId);
        ErrorCode refusal = facts.map(GroupFacts::refusalToDelete).orElse(ErrorCode.GROUP_ID_NOT_FOUND);
        DeleteGroupsResponse.DeletableGroupResult result =
                new DeleteGroupsResponse.DeletableGroupResult().groupId(groupId).errorCode(refusal.code());
        DeleteGroupsResponse response = new DeleteGroupsResponse().results(List.of(result));
        if (refusal != ErrorCode.NONE) {
            return CoordinatorDecision.reply(response);
        }
        Draft draft = new Draft(nowMs);
        draft.happens(removal.allOf(groupId));
        draft.takeOver(groups.removal(groupId));
        return draft.reply(response).divisible();
    }

    // Timers and changes of the cluster.

    private CoordinatorDecision<GroupEvent, ApiMessage> clusterChanged(GroupCommand.ClusterChanged change, long nowMs) {
        Draft draft = new Draft(nowMs);
        draft.happens(new ConfigsChanged(change.configs(), change.image().configs()));
        draft.happens(ImageTopics.changed(change.image(), change.delta()));
        groups.parts().forEach(part -> draft.takeOver(part.clusterChanged(change, nowMs)));
        Map<String, Uuid> deleted = new TreeMap<>();
        change.delta()
                .ifPresent(delta -> delta.topics().values().forEach(topic -> {
                    if (topic instanceof ImageDelta.Deleted gone) {
                        deleted.put(gone.topic().name(), gone.topic().id());
                    }
                }));
        if (!deleted.isEmpty()) {
            draft.set(new GroupTimer.TopicsDeleted(deleted, GroupTimer.FIRST_GROUP), nowMs);
        }
        return draft.nothing();
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> loaded(long nowMs) {
        missingAtLoad = removal.unknownTopics(surroundings.topics());
        Draft draft = new Draft(nowMs);
        groups.parts().forEach(part -> draft.takeOver(part.loaded(nowMs)));
        planExpiry(draft);
        if (settings.keepsIdleOffsets()) {
            draft.set(new GroupTimer.IdlePass(GroupTimer.FIRST_GROUP), nowMs);
        }
        return draft.nothing();
    }

    private void planExpiry(Draft draft) {
        draft.set(
                new GroupTimer.Expiry(GroupTimer.FIRST_GROUP),
                Moment.later(draft.nowMs(), settings.retentionCheckIntervalMs()));
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> due(TimerCommand.Key timer, long nowMs, long expiryMs) {
        for (GroupPart part : groups.parts()) {
            Optional<CoordinatorDecision<GroupEvent, ApiMessage>> decision = part.dueIfOwn(timer, nowMs);
            if (decision.isPresent()) {
                return withLosses(decision.get(), nowMs);
            }
        }
        return switch ((GroupTimer) timer) {
            case GroupTimer.Expiry expiry -> expire(expiry, nowMs, expiryMs);
            case GroupTimer.IdlePass pass -> findIdleOffsets(pass, nowMs, expiryMs);
            case GroupTimer.Eviction eviction -> {
                Draft draft = new Draft(nowMs);
                idle.evict(account, expiryMs, draft);
                yield draft.nothing().divisible();
            }
            case GroupTimer.TopicsDeleted deletion -> removeOffsetsOf(deletion, nowMs);
        };
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> removeOffsetsOf(GroupTimer.TopicsDeleted deletion, long nowMs) {
        Draft draft = new Draft(nowMs);
        visitSome(deletion.fromGroupId(), draft, groupId -> draft.happens(removal.ofTopics(groupId, deletion.topics())))
                .ifPresent(next -> draft.set(new GroupTimer.TopicsDeleted(deletion.topics(), next), nowMs));
        return draft.nothing().divisible();
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> findIdleOffsets(
            GroupTimer.IdlePass pass, long nowMs, long expiryMs) {
        Draft draft = new Draft(nowMs);
        Optional<String> next = visitSome(pass.fromGroupId(), draft, groupId -> idle.look(groupId, expiryMs, draft));
        draft.set(
                new GroupTimer.IdlePass(next.orElse(GroupTimer.FIRST_GROUP)),
                next.isPresent() ? nowMs : Moment.later(nowMs, settings.retentionCheckIntervalMs()));
        return draft.nothing();
    }

    /** Does one step of a pass over all groups. Returns the group at which the next step begins. */
    private Optional<String> visitSome(String firstId, Draft draft, Consumer<String> visitor) {
        int visited = 0;
        long bytes = 0;
        for (String groupId : groups.groupIdsFrom(firstId, GROUPS_OF_STEP + 1)) {
            if (visited == GROUPS_OF_STEP
                    || bytes >= OFFSET_BYTES_OF_STEP
                    || draft.events().size() >= OffsetRemoval.ENOUGH_AT_ONCE) {
                return Optional.of(groupId);
            }
            visitor.accept(groupId);
            visited++;
            bytes += offsets.bytesOf(groupId);
        }
        return Optional.empty();
    }

    /**
     * Removes expired offsets, and empty groups without offsets. If there are many, the timer fires again at once for
     * the rest.
     */
    private CoordinatorDecision<GroupEvent, ApiMessage> expire(GroupTimer.Expiry timer, long nowMs, long expiryMs) {
        Draft draft = new Draft(nowMs);
        Optional<String> next = visitSome(timer.fromGroupId(), draft, groupId -> {
            GroupFacts facts = groups.facts(groupId).orElseThrow();
            groups.expire(groupId, removal.expired(groupId, facts, surroundings.topics(), nowMs, expiryMs), draft);
        });
        next.ifPresentOrElse(groupId -> draft.set(new GroupTimer.Expiry(groupId), nowMs), () -> planExpiry(draft));
        return draft.nothing().divisible();
    }

    // Events.

    /** Adds an event for each member that a decision removes. These are not logged, so a replay counts no losses. */
    private CoordinatorDecision<GroupEvent, ApiMessage> withLosses(
            CoordinatorDecision<GroupEvent, ApiMessage> decision, long nowMs) {
        List<GroupEvent> events = new ArrayList<>();
        for (GroupEvent event : decision.events()) {
            for (GroupPart part : groups.parts()) {
                part.lossBy(event, nowMs).ifPresent(events::add);
            }
        }
        if (events.isEmpty()) {
            return decision;
        }
        events.addAll(decision.events());
        return new CoordinatorDecision<>(
                events,
                decision.outcome(),
                decision.wakes(),
                decision.timers(),
                decision.effects(),
                decision.isDivisible());
    }

    @Override
    public void apply(GroupEvent event) {
        if (event instanceof MemberLost lost) {
            losses.apply(lost, surroundings.topics());
            return;
        }
        if (event instanceof IdleOffsets.Idle found) {
            idle.apply(found);
            return;
        }
        if (event instanceof GroupEvent.Stored written) {
            CoordinatorRecord stored = written.stored();
            if (stored.key() instanceof OffsetCommitKey key) {
                offsets.apply(key, offset(stored));
                idle.offsetChanged(key.group(), stored.value().isEmpty());
                return;
            }
            groups.use(GroupTypes.ofRecord(stored.key()));
        }
        surroundings.apply(event);
        groups.parts().forEach(part -> part.apply(event));
        weights.apply(event);
    }

    @Override
    public long heapBytes() {
        return weights.heapBytes();
    }

    @Override
    public Spare spare() {
        return idle.spare();
    }

    @Override
    public void countedBy(Account counting) {
        account = counting;
    }

    @Override
    public boolean admits(List<GroupEvent> events, Account account) {
        return weights.admit(events, false, account);
    }

    @Override
    public Collection<String> keysOf(List<GroupEvent> events) {
        return GroupWeights.groupIdsOf(events);
    }

    @Override
    public long heapBytesOf(String groupId) {
        return weights.bytesOf(groupId);
    }

    @Override
    public Collection<String> pendingKeysOf(long producerId) {
        return offsets.groupIdsPendingFor(producerId);
    }

    @Override
    public boolean admitsPending(List<GroupEvent> events, Account account) {
        return weights.admit(events, true, account);
    }

    @Override
    public void applyPending(long producerId, GroupEvent event) {
        if (event instanceof GroupEvent.Stored stored && stored.stored().key() instanceof OffsetCommitKey key) {
            offsets.applyPending(producerId, key, offset(stored.stored()));
        }
    }

    @Override
    public void endTransaction(long producerId, boolean committed) {
        offsets.endTransaction(producerId, committed);
    }

    /** The value of an offset's record; null for a tombstone. */
    static OffsetCommitValue offset(CoordinatorRecord record) {
        return record.value().map(value -> (OffsetCommitValue) value.message()).orElse(null);
    }

    @Override
    public Map<MetricName, Long> census() {
        return GroupCensus.of(groups, offsets);
    }

    @Override
    public Collection<String> lastingKeys() {
        return offsets.groupIds();
    }

    /** The offsets, for tests. */
    OffsetBook offsets() {
        return offsets;
    }
}
