package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.CommitClaim;
import io.ottla.broker.coordinator.group.part.CommitPermission;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.GroupPart;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.OffsetExpiry;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.group.streams.state.StreamsEvent;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroups;
import io.ottla.broker.coordinator.group.streams.state.StreamsMember;
import io.ottla.broker.coordinator.group.streams.state.StreamsRecords;
import io.ottla.broker.coordinator.group.streams.topology.Topology;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.StreamsGroupDescribeRequest;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** The streams groups of a coordinator. Passes each request, timer and event to the class that handles it. Owned by the {@code GroupMachine}. */
public final class StreamsGroupPart implements GroupPart {
    private static final String PROTOCOL_TYPE = "streams";

    private final StreamsGroups groups = new StreamsGroups();
    private final Surroundings surroundings;
    private final StreamsHeartbeats heartbeats;
    private final StreamsDescriptions descriptions;
    private final ProcessorGraphs graphs;

    public StreamsGroupPart(Surroundings surroundings) {
        this.surroundings = surroundings;
        this.heartbeats = new StreamsHeartbeats(groups, surroundings);
        this.descriptions = new StreamsDescriptions(groups, surroundings);
        this.graphs = new ProcessorGraphs(groups, surroundings);
    }

    @Override
    public boolean has(String groupId) {
        return groups.find(groupId).isPresent();
    }

    @Override
    public SortedSet<String> groupIds() {
        return groups.ids();
    }

    private StreamsGroup group(String groupId) {
        return groups.find(groupId).orElseThrow(() -> new IllegalArgumentException("no streams group " + groupId));
    }

    @Override
    public GroupFacts facts(String groupId) {
        StreamsGroup group = group(groupId);
        boolean isEmpty = group.isEmpty();
        Optional<Topology> running = isEmpty ? Optional.empty() : group.topology();
        return new GroupFacts(
                GroupType.STREAMS,
                PROTOCOL_TYPE,
                group.state(),
                isEmpty,
                isEmpty ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP,
                ErrorCode.NONE,
                topic -> running.isPresent() && running.get().reads(topic),
                isEmpty ? new OffsetExpiry.Since(group.targetAtMs()) : new OffsetExpiry.SinceCommit());
    }

    @Override
    public Optional<CoordinatorDecision<GroupEvent, ApiMessage>> decideIfOwn(
            GroupCommand.Request<?> request, long nowMs) {
        if (!(request.message() instanceof StreamsGroupDescribeRequest describe)) {
            return Optional.empty();
        }
        return Optional.of(CoordinatorDecision.reply(new StreamsGroupDescribeResponse()
                .groups(describe.groupIds().stream().map(descriptions::describe).toList())));
    }

    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> decide(GroupCommand.OfPart command, long nowMs) {
        return switch ((StreamsCommand) command) {
            case StreamsCommand.Heartbeat heartbeat -> heartbeats.decide(heartbeat, nowMs);
            case StreamsCommand.KeepGraph keep -> graphs.decide(keep.request(), nowMs);
            case StreamsCommand.CreationAllowed allowed ->
                CoordinatorDecision.<GroupEvent, ApiMessage>nothing().withEffects(List.of(allowed.creation()));
            case StreamsCommand.CreationResult result -> {
                Draft draft = new Draft(nowMs);
                draft.happens(new StreamsEvent.CreationEnded(result.groupId(), result.failures()));
                yield draft.nothing();
            }
        };
    }

    @Override
    public Optional<CoordinatorDecision<GroupEvent, ApiMessage>> dueIfOwn(TimerCommand.Key timer, long nowMs) {
        if (!(timer instanceof StreamsTimer own)) {
            return Optional.empty();
        }
        Draft draft = new Draft(nowMs);
        groups.find(own.groupId())
                .filter(group -> group.member(own.memberId()).isPresent())
                .ifPresent(group -> Departures.remove(group, own.memberId(), draft));
        return Optional.of(draft.nothing());
    }

    /** Gives each member its full time again. */
    @Override
    public CoordinatorDecision<GroupEvent, ApiMessage> loaded(long nowMs) {
        Draft draft = new Draft(nowMs);
        for (StreamsGroup group : groups.all()) {
            GroupTiming timing = StreamsSettings.of(surroundings.valuesOf(group.groupId()), surroundings.brokerValues())
                    .timing();
            for (StreamsMember member : group.members()) {
                draft.set(
                        new StreamsTimer.Session(group.groupId(), member.memberId()),
                        nowMs + timing.sessionTimeoutMs());
                if (member.held().mustRevoke()) {
                    draft.set(
                            new StreamsTimer.Revocation(group.groupId(), member.memberId()),
                            nowMs + member.profile().rebalanceTimeoutMs());
                }
            }
        }
        return draft.nothing();
    }

    @Override
    public void apply(GroupEvent event) {
        groups.apply(event);
    }

    @Override
    public CommitPermission permitCommit(CommitClaim claim, long nowMs) {
        return StreamsOffsetRules.commit(group(claim.groupId()), claim);
    }

    @Override
    public ErrorCode permitFetch(String groupId, String memberId, int memberEpoch) {
        return StreamsOffsetRules.fetch(group(groupId), Optional.ofNullable(memberId), memberEpoch);
    }

    @Override
    public GroupPart.Removal removal(String groupId) {
        return new GroupPart.Removal(StreamsRecords.removal(groupId), List.of());
    }
}
