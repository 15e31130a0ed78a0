package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.group.streams.state.StreamsEvent;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroups;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse;
import java.util.Optional;

/**
 * Decides on StreamsGroupHeartbeat. The member epoch tells what the member wants: 0 to join, -1 to leave, -2 to leave
 * for a while as a static member, and any other to stay.
 */
record StreamsHeartbeats(StreamsGroups groups, Surroundings surroundings) {
    CoordinatorDecision<GroupEvent, ApiMessage> decide(StreamsCommand.Heartbeat heartbeat, long nowMs) {
        StreamsGroupHeartbeatRequest request = heartbeat.request();
        String groupId = request.groupId();
        Draft draft = new Draft(nowMs);
        Optional<StreamsGroup> existing = groups.find(groupId);
        if (existing.isEmpty() || (heartbeat.joins() && isHidden(groupId))) {
            if (!heartbeat.joins() || !isVacant(groupId)) {
                return refuse(surroundings.notFound(groupId, GroupType.STREAMS));
            }
            draft.takeOver(surroundings.removal(groupId));
        }
        StreamsGroup group = existing.orElseGet(() -> new StreamsGroup(groupId));
        if (request.memberEpoch() < 0) {
            return leave(group, request, draft);
        }
        Optional<Refusal> refusal = heartbeat.joins()
                ? Admission.checkJoin(
                        group, request, surroundings.brokerValues().intValue("group.streams.max.size"))
                : Admission.checkIdentity(group, request).or(() -> Admission.checkEpoch(group, heartbeat));
        if (refusal.isPresent()) {
            return refuse(refusal.get());
        }
        MemberUpdate update = new MemberUpdate(Situation.of(group, request, surroundings), heartbeat, draft);
        return update.refusal().map(StreamsHeartbeats::refuse).orElseGet(() -> draft.reply(update.decide()));
    }

    /** Tells if a group of another type has the id of an existing streams group. */
    private boolean isHidden(String groupId) {
        return surroundings.facts(groupId).orElseThrow().type() != GroupType.STREAMS;
    }

    /** Tells if a streams group may take this id. It replaces an empty classic group, and inherits its offsets. */
    private boolean isVacant(String groupId) {
        return surroundings
                .facts(groupId)
                .map(facts -> facts.type() == GroupType.CLASSIC && facts.empty())
                .orElse(true);
    }

    private static CoordinatorDecision<GroupEvent, ApiMessage> leave(
            StreamsGroup group, StreamsGroupHeartbeatRequest request, Draft draft) {
        // This holds even for a member whose session has ended meanwhile.
        if (request.shutdownApplication() && !group.isEmpty()) {
            draft.happens(new StreamsEvent.ShutdownAsked(group.groupId(), request.memberId()));
        }
        Optional<Refusal> refusal = Admission.checkIdentity(group, request);
        if (refusal.isPresent()) {
            return draft.reply(HeartbeatAnswer.refused(refusal.get()));
        }
        if (request.memberEpoch() == HeldTasks.AWAY) {
            Departures.goAway(group.groupId(), group.member(request.memberId()).orElseThrow(), draft);
        } else {
            Departures.remove(group, request.memberId(), draft);
        }
        return draft.reply(
                new StreamsGroupHeartbeatResponse().memberId(request.memberId()).memberEpoch(request.memberEpoch()));
    }

    private static CoordinatorDecision<GroupEvent, ApiMessage> refuse(Refusal refusal) {
        return CoordinatorDecision.reply(HeartbeatAnswer.refused(refusal));
    }
}
