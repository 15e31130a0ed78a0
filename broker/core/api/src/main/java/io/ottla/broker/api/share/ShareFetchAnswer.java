package io.ottla.broker.api.share;

import io.ottla.broker.api.discovery.Node;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.data.share.Delivery;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ShareFetchResponse;
import io.ottla.wire.message.ShareFetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Joins the outcomes of acknowledging and of fetching in one response. */
final class ShareFetchAnswer {
    private final ShareCall call;
    private final Map<Uuid, Map<Integer, PartitionData>> topics = new LinkedHashMap<>();
    private final Map<Integer, Node> leaders = new LinkedHashMap<>();

    ShareFetchAnswer(ShareCall call) {
        this.call = call;
    }

    static ShareFetchResponse refusal(ErrorCode error) {
        return new ShareFetchResponse().errorCode(error.code());
    }

    void acknowledged(ReplicaId id, ApiError outcome) {
        partition(id, outcome.code())
                .acknowledgeErrorCode(outcome.code().code())
                .acknowledgeErrorMessage(outcome.message());
    }

    void refused(ReplicaId id, ErrorCode error) {
        partition(id, error).errorCode(error.code());
    }

    void delivered(Delivery delivery) {
        ErrorCode error = delivery.error().code();
        partition(delivery.target().id(), error)
                .errorCode(error.code())
                .errorMessage(delivery.error().message())
                .records(delivery.records())
                .acquiredRecords(delivery.acquired());
    }

    /** The partition's part of the response. It names the leader if {@code outcome} or an earlier one calls for that. */
    private PartitionData partition(ReplicaId id, ErrorCode outcome) {
        PartitionData data = topics.computeIfAbsent(id.topicId(), any -> new LinkedHashMap<>())
                .computeIfAbsent(
                        id.partition(),
                        index -> new PartitionData().partitionIndex(index).records(BufferRecords.EMPTY));
        boolean hasMoved = data.acknowledgeErrorCode() == ErrorCode.NOT_LEADER_OR_FOLLOWER.code()
                || data.errorCode() == ErrorCode.NOT_LEADER_OR_FOLLOWER.code();
        call.leaderFor(id, hasMoved ? ErrorCode.NOT_LEADER_OR_FOLLOWER : outcome)
                .ifPresent(leader -> {
                    data.currentLeader(new ShareFetchResponse.LeaderIdAndEpoch()
                            .leaderId(leader.leaderId())
                            .leaderEpoch(leader.leaderEpoch()));
                    leader.node().ifPresent(node -> leaders.put(node.id(), node));
                });
        return data;
    }

    ShareFetchResponse response() {
        List<ShareFetchResponse.ShareFetchableTopicResponse> responses = new ArrayList<>(topics.size());
        topics.forEach((topicId, partitions) -> responses.add(new ShareFetchResponse.ShareFetchableTopicResponse()
                .topicId(topicId)
                .partitions(new ArrayList<>(partitions.values()))));
        List<ShareFetchResponse.NodeEndpoint> endpoints = new ArrayList<>();
        for (Node node : leaders.values()) {
            endpoints.add(new ShareFetchResponse.NodeEndpoint()
                    .nodeId(node.id())
                    .host(node.host())
                    .port(node.port())
                    .rack(node.rack().orElse(null)));
        }
        return new ShareFetchResponse().responses(responses).nodeEndpoints(endpoints);
    }
}
