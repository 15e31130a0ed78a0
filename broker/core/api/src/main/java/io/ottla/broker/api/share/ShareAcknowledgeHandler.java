package io.ottla.broker.api.share;

import io.ottla.broker.api.discovery.Node;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.data.share.SharePartitions;
import io.ottla.broker.data.share.session.ShareSession;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ShareAcknowledgeRequest;
import io.ottla.wire.message.ShareAcknowledgeResponse;
import io.ottla.wire.message.ShareAcknowledgeResponse.PartitionData;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** ShareAcknowledge, versions 1 and 2, with renewals (KIP-1222). It is answered when the new states are stored. */
final class ShareAcknowledgeHandler implements ApiHandler<ShareAcknowledgeRequest, ShareAcknowledgeResponse> {
    private final SharePartitions shares;

    ShareAcknowledgeHandler(SharePartitions shares) {
        this.shares = shares;
    }

    @Override
    public ApiKey key() {
        return ApiKey.SHARE_ACKNOWLEDGE;
    }

    private ShareCall call(RequestContext context, ShareAcknowledgeRequest request) {
        return new ShareCall(
                shares, context, request.groupId(), request.memberId(), request.shareSessionEpoch(), shares.view());
    }

    @Override
    public Permit<ShareAcknowledgeRequest, ShareAcknowledgeResponse> permit(
            RequestContext context, ShareAcknowledgeRequest request) {
        return call(context, request).permit();
    }

    @Override
    public ErrorCode refusal(RequestContext context, ShareAcknowledgeRequest request) {
        ErrorCode error = call(context, request).refusal();
        return error == ErrorCode.NONE && request.shareSessionEpoch() == ShareSession.FIRST_EPOCH
                ? ErrorCode.INVALID_SHARE_SESSION_EPOCH
                : error;
    }

    @Override
    public void handle(
            RequestContext context, ShareAcknowledgeRequest request, Responder<ShareAcknowledgeResponse> responder) {
        ShareCall call = call(context, request);
        Acknowledgements acknowledgements = Acknowledgements.of(call, request);
        call.start(acknowledgements.partitions(), new ShardMessage() {
            @Override
            public void deliver(ShardTurn turn) {
                call.resume(
                        session -> acknowledgements.apply(
                                session, turn, outcomes -> responder.send(response(call, outcomes)), responder::fail),
                        error -> responder.send(refused(error)));
            }

            @Override
            public void failed(Throwable cause) {
                responder.fail(cause);
            }
        });
    }

    private static ShareAcknowledgeResponse response(ShareCall call, Map<ReplicaId, ApiError> outcomes) {
        Map<Uuid, List<PartitionData>> topics = new LinkedHashMap<>();
        Map<Integer, Node> leaders = new LinkedHashMap<>();
        outcomes.forEach((id, outcome) -> {
            PartitionData data = new PartitionData()
                    .partitionIndex(id.partition())
                    .errorCode(outcome.code().code())
                    .errorMessage(outcome.message());
            call.leaderFor(id, outcome.code()).ifPresent(leader -> {
                data.currentLeader(new ShareAcknowledgeResponse.LeaderIdAndEpoch()
                        .leaderId(leader.leaderId())
                        .leaderEpoch(leader.leaderEpoch()));
                leader.node().ifPresent(node -> leaders.put(node.id(), node));
            });
            topics.computeIfAbsent(id.topicId(), any -> new ArrayList<>()).add(data);
        });
        List<ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse> responses = new ArrayList<>(topics.size());
        topics.forEach(
                (topicId, partitions) -> responses.add(new ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse()
                        .topicId(topicId)
                        .partitions(partitions)));
        List<ShareAcknowledgeResponse.NodeEndpoint> endpoints = new ArrayList<>();
        for (Node node : leaders.values()) {
            endpoints.add(new ShareAcknowledgeResponse.NodeEndpoint()
                    .nodeId(node.id())
                    .host(node.host())
                    .port(node.port())
                    .rack(node.rack().orElse(null)));
        }
        return new ShareAcknowledgeResponse()
                .acquisitionLockTimeoutMs(call.lockDurationMs())
                .responses(responses)
                .nodeEndpoints(endpoints);
    }

    private static ShareAcknowledgeResponse refused(ErrorCode error) {
        return new ShareAcknowledgeResponse().errorCode(error.code());
    }

    @Override
    public Optional<ShareAcknowledgeResponse> failure(
            RequestContext context, ShareAcknowledgeRequest request, ErrorCode error) {
        return Optional.of(refused(error));
    }
}
