package io.ottla.controller.quorum;

import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.VoteRequest;
import io.ottla.wire.message.VoteResponse;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Converts Vote, versions 0 to 2, to and from {@link RaftMessage}. By this request, a candidate asks a voter for its
 * vote. A pre-vote only asks whether the voter would agree. The candidate calls {@link #request} and {@link #read}, the
 * voter {@link #check} and {@link #response}.
 *
 * <p>Kafka 3.9 has no pre-vote. In its place, such a voter is asked for a vote in epoch 0. It refuses that as invalid and
 * changes nothing, but tells its epoch and its leader. It counts as agreeing unless it has a leader or a later epoch.
 */
public final class VoteMessages {
    /** The versions that this node sends. Version 0 does not name the voter. */
    public static final VersionRange SENT = new VersionRange(1, 2);

    public static final VersionRange WITH_PRE_VOTE = new VersionRange(2, 2);

    private static final int FIRST_VERSION_WITH_ADDRESS = 1;

    private VoteMessages() {}

    public static VoteRequest request(KnownQuorum quorum, int voterId, RaftMessage.Vote vote, int version) {
        boolean isProbe = isProbe(vote, version);
        VoteRequest.PartitionData partition = new VoteRequest.PartitionData()
                .replicaEpoch(isProbe ? 0 : vote.epoch())
                .replicaId(vote.candidate().id())
                .replicaDirectoryId(vote.candidate().directoryId())
                .voterDirectoryId(quorum.voterKey(voterId).directoryId())
                .lastOffsetEpoch(vote.logEnd().epoch())
                .lastOffset(vote.logEnd().offset())
                .preVote(vote.isPreVote() && !isProbe);
        return new VoteRequest()
                .clusterId(quorum.clusterId())
                .voterId(voterId)
                .topics(List.of(new VoteRequest.TopicData()
                        .topicName(TopicNames.METADATA_LOG)
                        .partitions(List.of(partition))))
                .unknownTaggedFields(VotersField.of(vote.voterIds()));
    }

    public static CheckedRequest<RaftMessage.Vote, VoteResponse> check(
            KnownQuorum quorum, VoteRequest request, int version) {
        if (!quorum.isThisCluster(request.clusterId())) {
            return new CheckedRequest.Refused<>(failure(ErrorCode.INCONSISTENT_CLUSTER_ID));
        }
        Optional<VoteRequest.PartitionData> found = partition(request);
        if (found.isEmpty()) {
            return new CheckedRequest.Refused<>(failure(ErrorCode.INVALID_REQUEST));
        }
        VoteRequest.PartitionData partition = found.get();
        ReplicaKey receiver = new ReplicaKey(request.voterId(), partition.voterDirectoryId());
        ErrorCode error = isPossible(partition)
                ? quorum.refusal(partition.replicaId(), partition.replicaEpoch(), receiver)
                : ErrorCode.INVALID_REQUEST;
        if (error != ErrorCode.NONE) {
            LeaderAndEpoch leader = quorum.toldTo(partition.replicaId(), quorum.leader());
            return new CheckedRequest.Refused<>(response(quorum, version, error, leader, false));
        }
        RaftMessage.Vote vote = new RaftMessage.Vote(
                partition.replicaEpoch(),
                new ReplicaKey(partition.replicaId(), partition.replicaDirectoryId()),
                new OffsetAndEpoch(partition.lastOffset(), partition.lastOffsetEpoch()),
                partition.preVote(),
                VotersField.in(request.unknownTaggedFields()));
        return new CheckedRequest.Valid<>(partition.replicaId(), vote);
    }

    public static VoteResponse response(
            KnownQuorum quorum, int version, RaftMessage.Vote vote, RaftMessage.Answer answer) {
        ErrorCode error = vote.epoch() < answer.epoch() ? ErrorCode.FENCED_LEADER_EPOCH : ErrorCode.NONE;
        boolean isGranted = answer instanceof RaftMessage.VoteAnswer counted && counted.isGranted();
        LeaderAndEpoch leader = quorum.toldTo(vote.candidate().id(), LeaderAndEpoch.of(answer));
        return response(quorum, version, error, leader, isGranted);
    }

    public static Reply read(RaftMessage.Vote vote, VoteResponse response, int version) {
        if (response.errorCode() != ErrorCode.NONE.code()) {
            return Reply.failed(response.errorCode());
        }
        Optional<VoteResponse.PartitionData> found = partition(response);
        if (found.isEmpty()) {
            return Reply.unusable();
        }
        VoteResponse.PartitionData partition = found.get();
        LeaderAndEpoch leader = LeaderAndEpoch.of(partition.leaderId(), partition.leaderEpoch());
        if (isProbe(vote, version) && partition.errorCode() == ErrorCode.INVALID_REQUEST.code()) {
            return new Reply.Answered(answerToProbe(vote, leader));
        }
        return Reply.refused(partition.errorCode(), leader, vote.epoch(), known -> answer(known, false))
                .orElseGet(() -> new Reply.Answered(answer(leader, partition.voteGranted())));
    }

    private static boolean isProbe(RaftMessage.Vote vote, int version) {
        return vote.isPreVote() && !WITH_PRE_VOTE.contains(version);
    }

    private static RaftMessage.VoteAnswer answerToProbe(RaftMessage.Vote vote, LeaderAndEpoch known) {
        if (known.epoch() < vote.epoch()) {
            // A pre-vote would have moved the voter to this epoch, in which it has no leader.
            return new RaftMessage.VoteAnswer(vote.epoch(), OptionalInt.empty(), true);
        }
        return answer(known, known.epoch() == vote.epoch() && known.leaderId().isEmpty());
    }

    /** The response that refuses the whole request. */
    public static VoteResponse failure(ErrorCode error) {
        return new VoteResponse().errorCode(error.code());
    }

    private static RaftMessage.VoteAnswer answer(LeaderAndEpoch leader, boolean isGranted) {
        return new RaftMessage.VoteAnswer(leader.epoch(), leader.leaderId(), isGranted);
    }

    /**
     * Tells if the epochs fit together. A candidate's epoch is higher than the last epoch in its log. For a pre-vote,
     * both may be equal.
     */
    private static boolean isPossible(VoteRequest.PartitionData partition) {
        int newestEpoch = partition.preVote() ? partition.replicaEpoch() : partition.replicaEpoch() - 1;
        return partition.lastOffset() >= 0
                && partition.lastOffsetEpoch() >= 0
                && partition.lastOffsetEpoch() <= newestEpoch;
    }

    private static Optional<VoteRequest.PartitionData> partition(VoteRequest request) {
        return MetadataPartition.of(
                request.topics(),
                topic -> topic.topicName().equals(TopicNames.METADATA_LOG),
                VoteRequest.TopicData::partitions,
                VoteRequest.PartitionData::partitionIndex);
    }

    private static Optional<VoteResponse.PartitionData> partition(VoteResponse response) {
        return MetadataPartition.of(
                response.topics(),
                topic -> topic.topicName().equals(TopicNames.METADATA_LOG),
                VoteResponse.TopicData::partitions,
                VoteResponse.PartitionData::partitionIndex);
    }

    private static VoteResponse response(
            KnownQuorum quorum, int version, ErrorCode error, LeaderAndEpoch leader, boolean isGranted) {
        VoteResponse.PartitionData partition = new VoteResponse.PartitionData()
                .errorCode(error.code())
                .leaderId(leader.leaderIdOnWire())
                .leaderEpoch(leader.epoch())
                .voteGranted(isGranted);
        VoteResponse response = new VoteResponse()
                .topics(List.of(new VoteResponse.TopicData()
                        .topicName(TopicNames.METADATA_LOG)
                        .partitions(List.of(partition))));
        Optional<Voter.Endpoint> address = quorum.addressOf(leader);
        if (version >= FIRST_VERSION_WITH_ADDRESS && address.isPresent()) {
            response.nodeEndpoints(List.of(new VoteResponse.NodeEndpoint()
                    .nodeId(leader.leaderIdOnWire())
                    .host(address.get().host())
                    .port(address.get().port())));
        }
        return response;
    }
}
