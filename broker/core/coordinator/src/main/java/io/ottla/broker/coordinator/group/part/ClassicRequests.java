package io.ottla.broker.coordinator.group.part;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.SyncGroupRequest;

/** Decides on the requests of members that use the classic protocol. Consumer groups may have such members too. */
public interface ClassicRequests {

    CoordinatorDecision<GroupEvent, ApiMessage> joinGroup(GroupCommand.Request<JoinGroupRequest> request, long nowMs);

    CoordinatorDecision<GroupEvent, ApiMessage> syncGroup(GroupCommand.Request<SyncGroupRequest> request, long nowMs);

    CoordinatorDecision<GroupEvent, ApiMessage> heartbeat(GroupCommand.Request<HeartbeatRequest> request, long nowMs);

    CoordinatorDecision<GroupEvent, ApiMessage> leaveGroup(GroupCommand.Request<LeaveGroupRequest> request, long nowMs);
}
