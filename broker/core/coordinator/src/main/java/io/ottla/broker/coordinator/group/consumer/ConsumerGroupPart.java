package io.ottla.broker.coordinator.group.consumer;

import io.ottla.broker.coordinator.group.classic.GroupConversion;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.consumer.change.ConsumerGroupRemoval;
import io.ottla.broker.coordinator.group.consumer.change.ConsumerGroupTimer;
import io.ottla.broker.coordinator.group.consumer.change.Downgrade;
import io.ottla.broker.coordinator.group.consumer.change.GroupLookup;
import io.ottla.broker.coordinator.group.consumer.change.MemberRemovals;
import io.ottla.broker.coordinator.group.consumer.change.MemberUpdates;
import io.ottla.broker.coordinator.group.consumer.change.RegexLookups;
import io.ottla.broker.coordinator.group.consumer.state.ConfiguredTimings;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroupEvent;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.part.ClassicRequests;
import io.ottla.broker.coordinator.group.part.CommitClaim;
import io.ottla.broker.coordinator.group.part.CommitPermission;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupCommand.Caller;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.GroupPart;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.MemberLost;
import io.ottla.broker.coordinator.group.part.OffsetExpiry;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ConfigsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ConsumerGroupDescribeRequest;
import io.ottla.wire.message.ConsumerGroupDescribeResponse;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.SyncGroupRequest;
import io.ottla.wire.record.group.ConsumerGroupCurrentMemberAssignmentKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The consumer groups of a coordinator. Passes each request, timer and event to the class that handles it. Some members
 * may still use the classic protocol, and send requests such as JoinGroup. Owned by the {@code GroupMachine}.
 */
public final class ConsumerGroupPart implements GroupPart, ClassicRequests {
    static final String PROTOCOL_TYPE = "consumer";

    private final ConsumerGroups groups;
    private final RegexLookups lookups;
    private final ConsumerGroupHeartbeats heartbeats;
    private final ConsumerGroupDescriptions descriptions;
    private final ConsumerGroupTimers timers;
    private final ClassicJoins joins;
    private final ClassicSyncs syncs;
    private final ClassicHeartbeats classicHeartbeats;
    private final ClassicLeaves leaves;

    ConsumerGroupPart(
            ConsumerGroups groups,
            ClassicGroups classicGroups,
            GroupConversion conversion,
            Supplier<String> newMemberIds,
            BiPredicate<Caller, String> mayDescribe,
            Function<String, Optional<GroupType>> types) {
        this.groups = groups;
        this.lookups = new RegexLookups(groups, mayDescribe);
        MemberUpdates updates = new MemberUpdates(groups, lookups);
        Downgrade downgrade = new Downgrade(groups, conversion);
        MemberRemovals removals = new MemberRemovals(groups, downgrade);
        GroupLookup lookup = new GroupLookup(groups, classicGroups, conversion, types);
        this.heartbeats = new ConsumerGroupHeartbeats(groups, lookup, newMemberIds, updates, removals);
        this.descriptions = new ConsumerGroupDescriptions(groups, lookup);
        this.timers = new ConsumerGroupTimers(groups, lookups, removals);
        this.joins = new ClassicJoins(groups, newMemberIds, updates, downgrade);
        this.syncs = new ClassicSyncs(groups);
        this.classicHeartbeats = new ClassicHeartbeats(groups);
        this.leaves = new ClassicLeaves(removals);
    }

    /**
     * @param configs the configuration to use until the first cluster image arrives
     * @param classicGroups the classic groups of the same coordinator, which may be converted to consumer groups
     * @param newMemberIds creates ids for members that join without one
     * @param mayDescribe tells if a client may see a topic. The client's regular expressions never match hidden topics
     * @param types finds the type of any group of the same coordinator
     */
    public static ConsumerGroupPart of(
            BrokerConfigs configs,
            ClassicGroups classicGroups,
            GroupConversion conversion,
            Supplier<String> newMemberIds,
            BiPredicate<Caller, String> mayDescribe,
            Function<String, Optional<GroupType>> types) {
        ConsumerGroups groups = new ConsumerGroups(
                ConfiguredTimings.settings(configs), new ConfiguredTimings(configs, ConfigsImage.EMPTY));
        return new ConsumerGroupPart(groups, classicGroups, conversion, newMemberIds, mayDescribe, types);
    }

    @Override
    public boolean has(String groupId) {
        return groups.find(groupId).isPresent();
    }

    @Override
    public SortedSet<String> groupIds() {
        return groups.ids();
    }

    private ConsumerGroup group(String groupId) {
        return groups.find(groupId).orElseThrow(() -> new IllegalArgumentException("no consumer group " + groupId));
    }

    @Override
    public GroupFacts facts(String groupId) {
        ConsumerGroup group = group(groupId);
        return new GroupFacts(
                GroupType.CONSUMER,
                PROTOCOL_TYPE,
                group.state().text(),
                group.isEmpty(),
                group.isEmpty() ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP,
                ErrorCode.NONE,
                group.subscriptions()::wants,
                expiry(group));
    }

    private static OffsetExpiry expiry(ConsumerGroup group) {
        if (!group.subscriptions().areKnown()) {
            // Any offset may belong to a subscribed topic.
            return new OffsetExpiry.Never();
        }
        return group.emptySinceMs() > 0 ? new OffsetExpiry.Since(group.emptySinceMs()) : new OffsetExpiry.SinceCommit();
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> joinGroup(
            GroupCommand.Request<JoinGroupRequest> request, long nowMs) {
        JoinGroupRequest message = request.message();
        return joins.decide(group(message.groupId()), message, request.caller(), nowMs);
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> syncGroup(
            GroupCommand.Request<SyncGroupRequest> request, long nowMs) {
        SyncGroupRequest message = request.message();
        return syncs.decide(group(message.groupId()), message, nowMs);
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> heartbeat(
            GroupCommand.Request<HeartbeatRequest> request, long nowMs) {
        HeartbeatRequest message = request.message();
        return classicHeartbeats.decide(group(message.groupId()), message, nowMs);
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> leaveGroup(
            GroupCommand.Request<LeaveGroupRequest> request, long nowMs) {
        LeaveGroupRequest message = request.message();
        return leaves.decide(group(message.groupId()), message, request.caller().apiVersion(), nowMs);
    }

    @Override
    public Optional<CoordinatorDecision<GroupEvent, ApiMessage>> decideIfOwn(
            GroupCommand.Request<?> request, long nowMs) {
        return switch (request.message()) {
            case ConsumerGroupHeartbeatRequest heartbeat ->
                Optional.of(consumerGroupHeartbeat(new GroupCommand.Request<>(request.caller(), heartbeat), nowMs));
            case ConsumerGroupDescribeRequest describe -> Optional.of(describeGroups(describe));
            default -> Optional.empty();
        };
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> decide(GroupCommand.OfPart command, long nowMs) {
        return command instanceof InvalidRegexHeartbeat invalid
                ? heartbeats.decide(invalid.request(), Optional.of(invalid.refusal()), nowMs)
                : lookups.decide((RegexLookups.Matches) command, nowMs);
    }

    /** Decides on a heartbeat of the consumer protocol, which may create its group. */
    CoordinatorDecision<GroupEvent, ApiMessage> consumerGroupHeartbeat(
            GroupCommand.Request<ConsumerGroupHeartbeatRequest> request, long nowMs) {
        return heartbeats.decide(request, Optional.empty(), nowMs);
    }

    /** Describes the groups that the request names. Unknown groups get an error. */
    private CoordinatorDecision<GroupEvent, ApiMessage> describeGroups(ConsumerGroupDescribeRequest request) {
        return CoordinatorDecision.reply(new ConsumerGroupDescribeResponse()
                .groups(new ArrayList<>(
                        request.groupIds().stream().map(this::describe).toList())));
    }

    ConsumerGroupDescribeResponse.DescribedGroup describe(String groupId) {
        return descriptions.describe(groupId);
    }

    @Override
    public Optional<CoordinatorDecision<GroupEvent, ApiMessage>> dueIfOwn(TimerCommand.Key timer, long nowMs) {
        return timer instanceof ConsumerGroupTimer own ? Optional.of(timers.due(own, nowMs)) : Optional.empty();
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> loaded(long nowMs) {
        return CoordinatorDecision.<GroupEvent, ApiMessage>nothing().withTimers(timers.loaded(nowMs));
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> clusterChanged(GroupCommand.ClusterChanged change, long nowMs) {
        List<GroupEvent> events = new ArrayList<>();
        if (!groups.isConfiguredBy(change.configs(), change.image().configs())) {
            events.add(new ConsumerGroupEvent.SettingsChanged(
                    ConfiguredTimings.settings(change.configs()),
                    new ConfiguredTimings(change.configs(), change.image().configs())));
        }

        return new CoordinatorDecision<>(events, new Outcome.Nothing<>(), List.of(), List.of());
    }

    @Override
    public Optional<MemberLost> lossBy(GroupEvent event, long nowMs) {
        if (event instanceof GroupEvent.Stored written
                && written.stored().value().isEmpty()
                && written.stored().key() instanceof ConsumerGroupCurrentMemberAssignmentKey key) {
            return groups.find(key.groupId())
                    .flatMap(group -> group.member(key.memberId()))
                    .map(member -> {
                        List<TopicPartition> held = new ArrayList<>();
                        member.current()
                                .all()
                                .forEach((id, index, epoch) -> groups.topics()
                                        .byId(id)
                                        .ifPresent(topic -> held.add(new TopicPartition(topic.name(), index))));
                        return new MemberLost(key.groupId(), held, nowMs);
                    });
        }
        return Optional.empty();
    }

    @Override
    public void apply(GroupEvent event) {
        groups.apply(event);
    }

    @Override
    public CommitPermission permitCommit(CommitClaim claim, long nowMs) {
        return ConsumerOffsetRules.commit(group(claim.groupId()), claim);
    }

    @Override
    public ErrorCode permitFetch(String groupId, String memberId, int memberEpoch) {
        return ConsumerOffsetRules.fetch(group(groupId), Optional.ofNullable(memberId), memberEpoch);
    }

    @Override
    public Removal removal(String groupId) {
        ConsumerGroup group = group(groupId);
        List<TimerCommand> timers = new ArrayList<>();
        group.members().forEach(member -> timers.addAll(ConsumerGroupTimer.cancelAll(groupId, member.memberId())));
        return new Removal(ConsumerGroupRemoval.of(group), timers);
    }
}
