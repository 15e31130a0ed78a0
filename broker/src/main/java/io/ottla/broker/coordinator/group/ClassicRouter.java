package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.classic.ClassicPart;
import io.ottla.broker.coordinator.group.consumer.ConsumerGroupPart;
import io.ottla.broker.coordinator.group.part.ClassicRequests;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupPart;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.JoinGroupRequest;
import java.util.ArrayList;
import java.util.List;

/** Chooses the part that handles the {@link ClassicRequests} of a group. */
record ClassicRouter(ClassicPart classic, ConsumerGroupPart consumer) {

    /** Decides on JoinGroup. A consumer group without members is replaced by a classic one. */
    CoordinatorDecision<GroupEvent, ApiMessage> join(GroupCommand.Request<JoinGroupRequest> request, long nowMs) {
        String groupId = request.message().groupId();
        if (!consumer.has(groupId) || !consumer.facts(groupId).empty()) {
            return partFor(groupId).joinGroup(request, nowMs);
        }
        CoordinatorDecision<GroupEvent, ApiMessage> joined = classic.joinGroup(request, nowMs);
        if (joined.events().isEmpty()) {
            return joined;
        }
        GroupPart.Removal replaced = consumer.removal(groupId);
        List<GroupEvent> events = new ArrayList<>(replaced.events());
        events.addAll(joined.events());
        List<TimerCommand> timers = new ArrayList<>(replaced.timers());
        timers.addAll(joined.timers());
        return new CoordinatorDecision<>(events, joined.outcome(), joined.wakes(), timers);
    }

    /** The part that has the group. Requests for unknown groups go to the part for classic groups. */
    ClassicRequests partFor(String groupId) {
        return consumer.has(groupId) ? consumer : classic;
    }
}
