package io.ottla.broker.api.group;

import io.ottla.broker.coordinator.group.part.GroupProtocols;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.RequestRefusals;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Refusal;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.JoinGroupResponse;
import java.util.List;
import java.util.Optional;

/**
 * JoinGroup, versions 0 to 9: lets a member join a classic group. The answer comes when all members have joined, or
 * when the rebalance timeout ends.
 */
final class JoinGroupHandler implements ApiHandler<JoinGroupRequest, JoinGroupResponse> {
    /** Since this version, the name of the protocol may be missing. */
    private static final int FIRST_VERSION_WITHOUT_PROTOCOL = 7;

    private static final int ASSIGNORS_MAX = 5;

    private final GroupRequests groups;

    JoinGroupHandler(GroupRequests groups) {
        this.groups = groups;
    }

    @Override
    public ApiKey key() {
        return ApiKey.JOIN_GROUP;
    }

    @Override
    public Permit<JoinGroupRequest, JoinGroupResponse> permit(RequestContext context, JoinGroupRequest request) {
        return Permit.group(context, Operation.READ, request.groupId());
    }

    @Override
    public void handle(RequestContext context, JoinGroupRequest request, Responder<JoinGroupResponse> responder) {
        Departures.joins(context, request.groupId());
        groups.askNamed(
                context,
                request.groupId(),
                request,
                new GroupRequests.Answering<>(
                        JoinGroupResponse.class, error -> failed(context, request, error), answer -> {
                            noteMismatch(context, request, answer);
                            responder.send(forVersion(context, answer));
                        }));
    }

    /** Enters a member that does not fit its group into the record of refusals, with the assignors of both. */
    private static void noteMismatch(RequestContext context, JoinGroupRequest request, JoinGroupResponse answer) {
        if (answer.errorCode() != ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code()) {
            return;
        }
        List<String> assignors = request.protocols().stream()
                .limit(ASSIGNORS_MAX)
                .map(JoinGroupRequest.JoinGroupRequestProtocol::name)
                .toList();
        String detail = "it joins with the protocol " + request.protocolType() + " and the assignors " + assignors
                + GroupProtocols.takeFrom(answer).map(words -> ", but " + words).orElse("")
                + " (JoinGroup gets INCONSISTENT_GROUP_PROTOCOL)";
        var group = new Refusal.Resource(ResourceKind.GROUP, request.groupId());
        RequestRefusals.add(context, new Refusal(Cause.GROUP_PROTOCOL, Optional.of(group), detail));
    }

    @Override
    public Optional<JoinGroupResponse> failure(RequestContext context, JoinGroupRequest request, ErrorCode error) {
        return Optional.of(failed(context, request, error));
    }

    /** Replaces an empty protocol name, such as that of a refusal, with null. Versions that do not allow null keep the empty name. */
    private static JoinGroupResponse forVersion(RequestContext context, JoinGroupResponse answer) {
        boolean isEmpty = "".equals(answer.protocolName());
        return isEmpty && context.apiVersion() >= FIRST_VERSION_WITHOUT_PROTOCOL ? answer.protocolName(null) : answer;
    }

    private static JoinGroupResponse failed(RequestContext context, JoinGroupRequest request, ErrorCode error) {
        return new JoinGroupResponse()
                .errorCode(error.code())
                .memberId(request.memberId())
                .protocolName(context.apiVersion() >= FIRST_VERSION_WITHOUT_PROTOCOL ? null : "");
    }
}
