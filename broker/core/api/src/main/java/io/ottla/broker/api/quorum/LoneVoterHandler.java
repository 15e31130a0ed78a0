package io.ottla.broker.api.quorum;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.quorum.AddRaftVoterMessages;
import io.ottla.controller.quorum.RemoveRaftVoterMessages;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AddRaftVoterRequest;
import io.ottla.wire.message.RemoveRaftVoterRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * AddRaftVoter and RemoveRaftVoter at a node without a controller listener. Its voters cannot change, so it refuses
 * each valid request with the error of Kafka's static quorums.
 */
final class LoneVoterHandler<R extends ApiMessage> implements ApiHandler<ApiMessage, R> {
    private static final ApiError REFUSAL = new ApiError(
            ErrorCode.UNSUPPORTED_VERSION,
            "This node is the only voter, and no other node can reach its controller. Start it with the settings of a"
                    + " cluster first: a controller listener, and controller.quorum.bootstrap.servers.");

    private final ApiKey key;
    private final String clusterId;
    private final Function<ApiError, R> response;

    private LoneVoterHandler(ApiKey key, String clusterId, Function<ApiError, R> response) {
        this.key = key;
        this.clusterId = clusterId;
        this.response = response;
    }

    static List<ApiHandler<?, ?>> both(String clusterId) {
        return List.of(
                new LoneVoterHandler<>(ApiKey.ADD_RAFT_VOTER, clusterId, AddRaftVoterMessages::response),
                new LoneVoterHandler<>(ApiKey.REMOVE_RAFT_VOTER, clusterId, RemoveRaftVoterMessages::response));
    }

    @Override
    public ApiKey key() {
        return key;
    }

    @Override
    public Permit<ApiMessage, R> permit(RequestContext context, ApiMessage request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public ErrorCode refusal(ApiMessage request) {
        if (request instanceof AddRaftVoterRequest add) {
            return refusal(add.clusterId(), new ReplicaKey(add.voterId(), add.voterDirectoryId()));
        }
        RemoveRaftVoterRequest remove = (RemoveRaftVoterRequest) request;
        return refusal(remove.clusterId(), new ReplicaKey(remove.voterId(), remove.voterDirectoryId()));
    }

    private ErrorCode refusal(String requestedClusterId, ReplicaKey voter) {
        if (requestedClusterId != null && !requestedClusterId.equals(clusterId)) {
            return ErrorCode.INCONSISTENT_CLUSTER_ID;
        }
        return voter.isComplete() ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
    }

    @Override
    public void handle(RequestContext context, ApiMessage request, Responder<R> responder) {
        responder.send(response.apply(REFUSAL));
    }

    @Override
    public Optional<R> failure(RequestContext context, ApiMessage request, ErrorCode error) {
        return Optional.of(response.apply(new ApiError(error, null)));
    }
}
