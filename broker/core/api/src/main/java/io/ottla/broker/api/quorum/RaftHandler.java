package io.ottla.broker.api.quorum;

import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.net.Pipeline;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.quorum.BeginQuorumEpochMessages;
import io.ottla.controller.quorum.CheckedRequest;
import io.ottla.controller.quorum.EndQuorumEpochMessages;
import io.ottla.controller.quorum.FetchMessages;
import io.ottla.controller.quorum.FetchSnapshotMessages;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.quorum.VoteMessages;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.BeginQuorumEpochRequest;
import io.ottla.wire.message.BeginQuorumEpochResponse;
import io.ottla.wire.message.EndQuorumEpochRequest;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchSnapshotRequest;
import io.ottla.wire.message.VoteRequest;
import java.util.Optional;

/** Handles one of the APIs that carry Raft's messages: checks a request, and passes it to this node's controller. */
public final class RaftHandler implements ApiHandler<ApiMessage, ApiMessage> {
    private final Api api;
    private final InboundRequests requests;

    /** The APIs that carry Raft's messages. */
    public enum Api {
        /** A candidate asks for this node's vote, or asks in advance if it would get the vote. */
        VOTE(ApiKey.VOTE),
        /** A new leader tells this node that it was elected. */
        BEGIN_QUORUM_EPOCH(ApiKey.BEGIN_QUORUM_EPOCH),
        /** The leader announces that it resigns. */
        END_QUORUM_EPOCH(ApiKey.END_QUORUM_EPOCH),
        /** A node asks for records of the metadata log. Versions before 13 have no topic ids, and are refused. */
        FETCH(ApiKey.FETCH),
        /** A node asks for a piece of a snapshot of the metadata log. */
        FETCH_SNAPSHOT(ApiKey.FETCH_SNAPSHOT);

        private final ApiKey key;

        Api(ApiKey key) {
            this.key = key;
        }
    }

    /** Builds a response from the controller's answer. */
    @FunctionalInterface
    private interface Shape<Q, R> {
        R response(KnownQuorum quorum, int version, Q request, RaftMessage.Answer answer);
    }

    public RaftHandler(Api api, InboundRequests requests) {
        this.api = api;
        this.requests = requests;
    }

    @Override
    public ApiKey key() {
        return api.key;
    }

    /** A vote must take effect at once, also while a fetch waits on the same connection. */
    @Override
    public Pipeline pipeline(int version) {
        return Pipeline.NODES;
    }

    @Override
    public Permit<ApiMessage, ApiMessage> permit(RequestContext context, ApiMessage request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public void handle(RequestContext context, ApiMessage request, Responder<ApiMessage> responder) {
        KnownQuorum quorum = requests.quorum(context.connection().listenerName());
        int version = context.apiVersion();
        switch (api) {
            case VOTE ->
                pass(
                        context,
                        responder,
                        VoteMessages.check(quorum, (VoteRequest) request, version),
                        VoteMessages::response);
            case BEGIN_QUORUM_EPOCH ->
                pass(
                        context,
                        responder,
                        checkAndNoteLeader(context, quorum, (BeginQuorumEpochRequest) request),
                        BeginQuorumEpochMessages::response);
            case END_QUORUM_EPOCH ->
                pass(
                        context,
                        responder,
                        EndQuorumEpochMessages.check(quorum, (EndQuorumEpochRequest) request, version),
                        EndQuorumEpochMessages::response);
            case FETCH ->
                pass(
                        context,
                        responder,
                        FetchMessages.check(quorum, (FetchRequest) request, version),
                        FetchMessages::response);
            case FETCH_SNAPSHOT ->
                pass(
                        context,
                        responder,
                        FetchSnapshotMessages.check(quorum, (FetchSnapshotRequest) request),
                        FetchSnapshotMessages::response);
        }
    }

    private <Q extends RaftMessage.Request, R extends ApiMessage> void pass(
            RequestContext context, Responder<ApiMessage> responder, CheckedRequest<Q, R> checked, Shape<Q, R> shape) {
        String listener = context.connection().listenerName();
        int version = context.apiVersion();
        requests.pass(
                context,
                checked,
                responder,
                (request, answer) -> shape.response(requests.quorum(listener), version, request, answer));
    }

    private CheckedRequest<RaftMessage.BeginEpoch, BeginQuorumEpochResponse> checkAndNoteLeader(
            RequestContext context, KnownQuorum quorum, BeginQuorumEpochRequest request) {
        String listener = context.connection().listenerName();
        CheckedRequest<RaftMessage.BeginEpoch, BeginQuorumEpochResponse> checked =
                BeginQuorumEpochMessages.check(quorum, request, context.apiVersion());
        if (checked instanceof CheckedRequest.Valid<RaftMessage.BeginEpoch, BeginQuorumEpochResponse> valid) {
            request.leaderEndpoints().stream()
                    .filter(endpoint -> endpoint.name().equals(listener))
                    .forEach(endpoint -> requests.foundLeader().note(valid.sender(), endpoint.host(), endpoint.port()));
        }
        return checked;
    }

    /** Never throttled, because a late vote or fetch could leave the quorum without a leader. */
    @Override
    public boolean isThrottled(RequestContext context, ApiMessage request) {
        return false;
    }

    @Override
    public Optional<ApiMessage> failure(RequestContext context, ApiMessage request, ErrorCode error) {
        ApiMessage response = switch (api) {
            case VOTE -> VoteMessages.failure(error);
            case BEGIN_QUORUM_EPOCH -> BeginQuorumEpochMessages.failure(error);
            case END_QUORUM_EPOCH -> EndQuorumEpochMessages.failure(error);
            case FETCH -> FetchMessages.failure(error);
            case FETCH_SNAPSHOT -> FetchSnapshotMessages.failure(error);
        };
        return Optional.of(response);
    }
}
