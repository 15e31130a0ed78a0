package io.ottla.broker.api.sharegroup;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import io.ottla.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * ShareGroupHeartbeat, version 1: members join a share group, stay in it and leave it. The group's coordinator answers.
 */
record ShareGroupHeartbeatHandler(GroupRequests groups, ShareProtocol protocol)
        implements ApiHandler<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> {
    private static final int MEMBER_ID_LENGTH_MAX = 36;

    @Override
    public ApiKey key() {
        return ApiKey.SHARE_GROUP_HEARTBEAT;
    }

    @Override
    public ErrorCode refusal(ShareGroupHeartbeatRequest request) {
        return protocol.refusal();
    }

    @Override
    public Permit<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> permit(
            RequestContext context, ShareGroupHeartbeatRequest request) {
        return Permit.unless(protocol.refusal(), () -> byRights(context, request));
    }

    private static Permit<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse> byRights(
            RequestContext context, ShareGroupHeartbeatRequest request) {
        Access access = context.access();
        if (!access.may(Operation.READ, ResourceKind.GROUP, request.groupId())) {
            return new Permit.Refused<>(ErrorCode.GROUP_AUTHORIZATION_FAILED);
        }
        // An invalid member id is refused as such later, whatever the client's rights to the topics are.
        return Permit.of(
                !hasMemberId(request)
                        || topicsOf(request).stream()
                                .allMatch(name -> access.may(Operation.DESCRIBE, ResourceKind.TOPIC, name)),
                ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }

    private static boolean hasMemberId(ShareGroupHeartbeatRequest request) {
        return !request.memberId().isBlank() && request.memberId().length() <= MEMBER_ID_LENGTH_MAX;
    }

    private static List<String> topicsOf(ShareGroupHeartbeatRequest request) {
        return Objects.requireNonNullElse(request.subscribedTopicNames(), List.of());
    }

    @Override
    public void handle(
            RequestContext context,
            ShareGroupHeartbeatRequest request,
            Responder<ShareGroupHeartbeatResponse> responder) {
        Optional<String> fault = faultOf(request);
        if (fault.isPresent()) {
            responder.send(failed(ErrorCode.INVALID_REQUEST).errorMessage(fault.get()));
            return;
        }
        groups.ask(
                context,
                request.groupId(),
                request,
                new GroupRequests.Answering<>(
                        ShareGroupHeartbeatResponse.class,
                        error -> failed(error),
                        ShareGroupHeartbeatResponse::errorMessage,
                        responder::send));
    }

    private static Optional<String> faultOf(ShareGroupHeartbeatRequest request) {
        if (!hasMemberId(request)) {
            return Optional.of("The member id must have 1 to " + MEMBER_ID_LENGTH_MAX + " characters.");
        }
        if (request.groupId().isBlank()) {
            return Optional.of("The group id must not be blank.");
        }
        if (request.rackId() != null && request.rackId().isBlank()) {
            return Optional.of("The rack id must not be blank.");
        }
        if (request.memberEpoch() == 0 && topicsOf(request).isEmpty()) {
            return Optional.of("A joining member must subscribe to a topic.");
        }
        return request.memberEpoch() < -1
                ? Optional.of("Member epoch " + request.memberEpoch() + " is invalid.")
                : Optional.empty();
    }

    @Override
    public Optional<ShareGroupHeartbeatResponse> failure(
            RequestContext context, ShareGroupHeartbeatRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static ShareGroupHeartbeatResponse failed(ErrorCode error) {
        return new ShareGroupHeartbeatResponse().errorCode(error.code());
    }
}
