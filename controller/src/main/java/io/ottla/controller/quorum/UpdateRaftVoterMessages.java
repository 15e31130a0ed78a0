package io.ottla.controller.quorum;

import io.ottla.controller.VoterChange;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.UpdateRaftVoterRequest;
import io.ottla.wire.message.UpdateRaftVoterResponse;
import java.util.List;

/**
 * Builds and checks the messages of UpdateRaftVoter, version 0. By this request, a voter tells the leader its addresses
 * and the range of {@code kraft.version} that it supports. If the voters are static, the leader only remembers
 * the request, for an upgrade of {@code kraft.version}.
 */
public final class UpdateRaftVoterMessages {
    private static final int NO_NODE = -1;

    private UpdateRaftVoterMessages() {}

    public static UpdateRaftVoterRequest request(KnownQuorum quorum, VoterChange.Update change) {
        Voter voter = change.voter();
        return new UpdateRaftVoterRequest()
                .clusterId(quorum.clusterId())
                .currentLeaderEpoch(quorum.leader().epoch())
                .voterId(voter.key().id())
                .voterDirectoryId(voter.key().directoryId())
                .listeners(voter.endpoints().stream()
                        .map(endpoint -> new UpdateRaftVoterRequest.Listener()
                                .name(endpoint.name())
                                .host(endpoint.host())
                                .port(endpoint.port()))
                        .toList())
                .kRaftVersionFeature(new UpdateRaftVoterRequest.KRaftVersionFeature()
                        .minSupportedVersion(voter.minKRaftVersion())
                        .maxSupportedVersion(voter.maxKRaftVersion()));
    }

    public static CheckedChange check(KnownQuorum quorum, UpdateRaftVoterRequest request) {
        if (!quorum.isThisCluster(request.clusterId())) {
            return CheckedChange.refused(ErrorCode.INCONSISTENT_CLUSTER_ID, null);
        }
        if (!quorum.isLeader()
                || request.currentLeaderEpoch() != quorum.leader().epoch()) {
            return CheckedChange.refused(
                    KnownQuorum.notLeading(
                            request.currentLeaderEpoch(), quorum.leader().epoch()),
                    null);
        }
        ReplicaKey key = new ReplicaKey(request.voterId(), request.voterDirectoryId());
        List<Voter.Endpoint> endpoints = request.listeners().stream()
                .map(listener -> new Voter.Endpoint(listener.name(), listener.host(), listener.port()))
                .toList();
        short lowest = request.kRaftVersionFeature().minSupportedVersion();
        short highest = request.kRaftVersionFeature().maxSupportedVersion();
        return key.isComplete() && quorum.isReachable(endpoints) && lowest >= 0 && lowest <= highest
                ? new CheckedChange.Valid(new VoterChange.Update(new Voter(key, endpoints, lowest, highest)))
                : CheckedChange.refused(ErrorCode.INVALID_REQUEST, null);
    }

    public static UpdateRaftVoterResponse response(KnownQuorum quorum, ErrorCode error) {
        LeaderAndEpoch known = quorum.toldTo(NO_NODE, quorum.leader());
        UpdateRaftVoterResponse.CurrentLeader leader = new UpdateRaftVoterResponse.CurrentLeader()
                .leaderId(known.leaderIdOnWire())
                .leaderEpoch(known.epoch());
        quorum.addressOf(known).ifPresent(address -> leader.host(address.host()).port(address.port()));
        return new UpdateRaftVoterResponse().errorCode(error.code()).currentLeader(leader);
    }
}
