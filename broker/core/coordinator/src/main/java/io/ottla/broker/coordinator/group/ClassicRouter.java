package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.classic.ClassicPart;
import io.ottla.broker.coordinator.group.consumer.ConsumerGroupPart;
import io.ottla.broker.coordinator.group.part.ClassicRequests;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.JoinGroupResponse;
import java.util.Optional;

/** Chooses the part that handles the {@link ClassicRequests} of a group. */
record ClassicRouter(AllGroups groups, ClassicPart classic, ConsumerGroupPart consumer) {
    /** Decides on JoinGroup. A consumer or streams group without members is replaced by a classic one. */
    CoordinatorDecision<GroupEvent, ApiMessage> join(GroupCommand.Request<JoinGroupRequest> request, long nowMs) {
        Optional<GroupFacts> facts = groups.facts(request.message().groupId());
        boolean isEmpty = facts.map(GroupFacts::empty).orElse(true);
        return switch (facts.map(GroupFacts::type).orElse(GroupType.CLASSIC)) {
            case CLASSIC -> classic.joinGroup(request, nowMs);
            case CONSUMER -> isEmpty ? replace(request, nowMs) : consumer.joinGroup(request, nowMs);
            case STREAMS -> isEmpty ? replace(request, nowMs) : refuse();
            case SHARE -> refuse();
        };
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> replace(
            GroupCommand.Request<JoinGroupRequest> request, long nowMs) {
        CoordinatorDecision<GroupEvent, ApiMessage> joined = classic.joinGroup(request, nowMs);
        if (joined.events().isEmpty()) {
            return joined;
        }
        Draft draft = new Draft(nowMs);
        draft.takeOver(groups.removal(request.message().groupId()));
        draft.takeOver(joined);
        return draft.with(joined.outcome());
    }

    private static CoordinatorDecision<GroupEvent, ApiMessage> refuse() {
        return CoordinatorDecision.reply(
                new JoinGroupResponse().errorCode(ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code()));
    }

    /** The part for a member's request. The part for classic groups also answers if no group can have such a member. */
    ClassicRequests partFor(String groupId) {
        return consumer.has(groupId) ? consumer : classic;
    }
}
