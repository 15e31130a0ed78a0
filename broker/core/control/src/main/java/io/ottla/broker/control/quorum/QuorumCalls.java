package io.ottla.broker.control.quorum;

import io.ottla.broker.peer.PeerCall;
import io.ottla.controller.quorum.BeginQuorumEpochMessages;
import io.ottla.controller.quorum.EndQuorumEpochMessages;
import io.ottla.controller.quorum.FetchMessages;
import io.ottla.controller.quorum.FetchSnapshotMessages;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.quorum.Reply;
import io.ottla.controller.quorum.VoteMessages;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.BeginQuorumEpochResponse;
import io.ottla.wire.message.EndQuorumEpochResponse;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchSnapshotResponse;
import io.ottla.wire.message.VoteResponse;

/**
 * Turns requests of {@code RaftCore} into calls to other nodes. Responses to Vote and Fetch may contain the leader's
 * address, which is noted in {@link FoundLeader}.
 */
final class QuorumCalls {
    private QuorumCalls() {}

    static PeerCall<Reply> of(
            KnownQuorum quorum, int node, RaftMessage.Request request, FoundLeader found, int timeoutMs) {
        return switch (request) {
            case RaftMessage.Vote vote ->
                new PeerCall<>(
                        ApiKey.VOTE,
                        VoteMessages.SENT,
                        version -> VoteMessages.request(quorum, node, vote, version),
                        (in, version) -> {
                            VoteResponse response = VoteResponse.read(in, version);
                            response.nodeEndpoints()
                                    .forEach(leader -> found.note(leader.nodeId(), leader.host(), leader.port()));
                            return VoteMessages.read(vote, response, version);
                        },
                        timeoutMs);
            case RaftMessage.BeginEpoch begin ->
                new PeerCall<>(
                        ApiKey.BEGIN_QUORUM_EPOCH,
                        BeginQuorumEpochMessages.SENT,
                        version -> BeginQuorumEpochMessages.request(quorum, node, begin),
                        (in, version) ->
                                BeginQuorumEpochMessages.read(begin, BeginQuorumEpochResponse.read(in, version)),
                        timeoutMs);
            case RaftMessage.EndEpoch end ->
                new PeerCall<>(
                        ApiKey.END_QUORUM_EPOCH,
                        EndQuorumEpochMessages.SENT,
                        version -> EndQuorumEpochMessages.request(quorum, end),
                        (in, version) -> EndQuorumEpochMessages.read(end, EndQuorumEpochResponse.read(in, version)),
                        timeoutMs);
            case RaftMessage.Fetch fetch ->
                new PeerCall<>(
                        ApiKey.FETCH,
                        FetchMessages.SENT,
                        version -> FetchMessages.request(quorum, fetch),
                        (in, version) -> {
                            FetchResponse response = FetchResponse.read(in, version);
                            response.nodeEndpoints()
                                    .forEach(leader -> found.note(leader.nodeId(), leader.host(), leader.port()));
                            return FetchMessages.read(fetch, response);
                        },
                        timeoutMs);
            case RaftMessage.FetchSnapshot fetch ->
                new PeerCall<>(
                        ApiKey.FETCH_SNAPSHOT,
                        FetchSnapshotMessages.SENT,
                        version -> FetchSnapshotMessages.request(quorum, fetch),
                        (in, version) -> FetchSnapshotMessages.read(fetch, FetchSnapshotResponse.read(in, version)),
                        timeoutMs);
        };
    }
}
