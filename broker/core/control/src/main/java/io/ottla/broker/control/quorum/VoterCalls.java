package io.ottla.broker.control.quorum;

import io.ottla.broker.peer.PeerCall;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.quorum.AddRaftVoterMessages;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.quorum.RemoveRaftVoterMessages;
import io.ottla.controller.quorum.UpdateRaftVoterMessages;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AddRaftVoterResponse;
import io.ottla.wire.message.RemoveRaftVoterResponse;
import io.ottla.wire.message.UpdateRaftVoterResponse;

/** Makes the requests that ask the leader of the controller quorum to add, remove or update a voter. */
final class VoterCalls {
    private VoterCalls() {}

    static PeerCall<ApiError> of(KnownQuorum quorum, VoterChange change, int timeoutMs) {
        return switch (change) {
            case VoterChange.Add add ->
                new PeerCall<>(
                        ApiKey.ADD_RAFT_VOTER,
                        AddRaftVoterMessages.SENT,
                        version -> AddRaftVoterMessages.request(quorum, add, timeoutMs),
                        (in, version) -> {
                            AddRaftVoterResponse response = AddRaftVoterResponse.read(in, version);
                            return new ApiError(ErrorCode.forCode(response.errorCode()), response.errorMessage());
                        },
                        timeoutMs);
            case VoterChange.Remove remove ->
                new PeerCall<>(
                        ApiKey.REMOVE_RAFT_VOTER,
                        ApiKey.REMOVE_RAFT_VOTER.versions(),
                        version -> RemoveRaftVoterMessages.request(quorum, remove),
                        (in, version) -> {
                            RemoveRaftVoterResponse response = RemoveRaftVoterResponse.read(in, version);
                            return new ApiError(ErrorCode.forCode(response.errorCode()), response.errorMessage());
                        },
                        timeoutMs);
            case VoterChange.Update update ->
                new PeerCall<>(
                        ApiKey.UPDATE_RAFT_VOTER,
                        ApiKey.UPDATE_RAFT_VOTER.versions(),
                        version -> UpdateRaftVoterMessages.request(quorum, update),
                        (in, version) -> {
                            UpdateRaftVoterResponse response = UpdateRaftVoterResponse.read(in, version);
                            return new ApiError(ErrorCode.forCode(response.errorCode()), null);
                        },
                        timeoutMs);
        };
    }
}
