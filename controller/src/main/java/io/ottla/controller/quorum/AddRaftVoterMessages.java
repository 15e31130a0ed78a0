package io.ottla.controller.quorum;

import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.AddRaftVoterRequest;
import io.ottla.wire.message.AddRaftVoterResponse;
import java.util.List;
import java.util.Locale;

/** AddRaftVoter, versions 0 and 1: makes an observer a voter. An operator or the observer itself sends the request. */
public final class AddRaftVoterMessages {
    /** This node sends only version 1. Version 0 cannot ask for an answer before the commit. */
    public static final VersionRange SENT = new VersionRange(1, 1);

    private AddRaftVoterMessages() {}

    /** @param timeoutMs how long the leader may take */
    public static AddRaftVoterRequest request(KnownQuorum quorum, VoterChange.Add change, int timeoutMs) {
        Voter voter = change.voter();
        return new AddRaftVoterRequest()
                .clusterId(quorum.clusterId())
                .timeoutMs(timeoutMs)
                .voterId(voter.key().id())
                .voterDirectoryId(voter.key().directoryId())
                .listeners(voter.endpoints().stream()
                        .map(endpoint -> new AddRaftVoterRequest.Listener()
                                .name(endpoint.name())
                                .host(endpoint.host())
                                .port(endpoint.port()))
                        .toList())
                .ackWhenCommitted(change.isAnsweredWhenCommitted());
    }

    public static CheckedChange check(KnownQuorum quorum, AddRaftVoterRequest request) {
        if (!quorum.isThisCluster(request.clusterId())) {
            return CheckedChange.refused(
                    ErrorCode.INCONSISTENT_CLUSTER_ID, "The request is for cluster " + request.clusterId() + ".");
        }
        if (!quorum.isLeader()) {
            return CheckedChange.refused(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
        }
        ReplicaKey key = new ReplicaKey(request.voterId(), request.voterDirectoryId());
        if (!key.isComplete()) {
            return CheckedChange.refused(
                    ErrorCode.INVALID_REQUEST, "The request names no voter by its id and directory id.");
        }
        List<Voter.Endpoint> endpoints = request.listeners().stream()
                .map(listener ->
                        new Voter.Endpoint(listener.name().toUpperCase(Locale.ROOT), listener.host(), listener.port()))
                .toList();
        if (!quorum.isReachable(endpoints)) {
            return CheckedChange.refused(
                    ErrorCode.INVALID_REQUEST,
                    "The request has no address for the listener " + quorum.listener() + ".");
        }
        Voter voter = new Voter(key, endpoints, (short) 0, (short) 0);
        return new CheckedChange.Valid(new VoterChange.Add(voter, request.ackWhenCommitted()));
    }

    public static AddRaftVoterResponse response(ApiError result) {
        return new AddRaftVoterResponse().errorCode(result.code().code()).errorMessage(result.message());
    }
}
