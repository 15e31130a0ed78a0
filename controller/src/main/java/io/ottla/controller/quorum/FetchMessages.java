package io.ottla.controller.quorum;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.FetchLimits;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.List;
import java.util.Optional;

/**
 * Translates between {@link RaftMessage} and the Fetch requests and responses of the metadata log, versions 13 to 18.
 * By such a request, a follower asks for the records after its last one. Earlier versions do not name the topic by its
 * id, and are refused as in Kafka.
 */
public final class FetchMessages {
    /**
     * The versions that this node sends. Earlier versions lack the id of the follower's folder, by which the leader
     * recognises a voter.
     */
    public static final VersionRange SENT = new VersionRange(17, 18);

    private static final int FIRST_VERSION_WITH_REPLICA_STATE = 15;
    private static final int FIRST_VERSION_WITH_ADDRESS = 17;
    private static final long UNKNOWN_OFFSET = -1;

    private FetchMessages() {}

    public static FetchRequest request(KnownQuorum quorum, RaftMessage.Fetch fetch) {
        FetchRequest.FetchPartition partition = new FetchRequest.FetchPartition()
                .currentLeaderEpoch(fetch.epoch())
                .fetchOffset(fetch.logEnd().offset())
                .lastFetchedEpoch(fetch.logEnd().epoch())
                .replicaDirectoryId(fetch.replica().directoryId())
                .highWatermark(fetch.highWatermark());
        return new FetchRequest()
                .clusterId(quorum.clusterId())
                .replicaState(new FetchRequest.ReplicaState()
                        .replicaId(fetch.replica().id()))
                .maxWaitMs(fetch.limits().maxWaitMs())
                .maxBytes(fetch.limits().maxBytes())
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topicId(Uuid.METADATA_TOPIC)
                        .partitions(List.of(partition))));
    }

    public static CheckedRequest<RaftMessage.Fetch, FetchResponse> check(
            KnownQuorum quorum, FetchRequest request, int version) {
        if (!quorum.isThisCluster(request.clusterId())) {
            return new CheckedRequest.Refused<>(failure(ErrorCode.INCONSISTENT_CLUSTER_ID));
        }
        Optional<FetchRequest.FetchPartition> found = MetadataPartition.of(
                request.topics(),
                topic -> topic.topicId().equals(Uuid.METADATA_TOPIC),
                FetchRequest.FetchTopic::partitions,
                FetchRequest.FetchPartition::partition);
        if (found.isEmpty()) {
            return new CheckedRequest.Refused<>(failure(ErrorCode.INVALID_REQUEST));
        }
        FetchRequest.FetchPartition partition = found.get();
        int replicaId = version < FIRST_VERSION_WITH_REPLICA_STATE
                ? request.replicaId()
                : request.replicaState().replicaId();
        boolean isPossible = request.maxWaitMs() >= 0
                && partition.fetchOffset() >= 0
                && partition.lastFetchedEpoch() >= 0
                && partition.lastFetchedEpoch() <= partition.currentLeaderEpoch();
        if (!isPossible) {
            FetchResponse.PartitionData refusal = emptyPartition().errorCode(ErrorCode.INVALID_REQUEST.code());
            LeaderAndEpoch leader = quorum.toldTo(replicaId, quorum.leader());
            return new CheckedRequest.Refused<>(response(quorum, version, leader, refusal));
        }
        RaftMessage.Fetch fetch = new RaftMessage.Fetch(
                partition.currentLeaderEpoch(),
                new ReplicaKey(replicaId, partition.replicaDirectoryId()),
                new OffsetAndEpoch(partition.fetchOffset(), partition.lastFetchedEpoch()),
                // A leader answers at once if its high watermark is higher than the follower's. A follower without a
                // high watermark sends -1, which counts as 0. If it counted as -1, a leader with the high watermark 0
                // would answer each fetch of this follower at once, without records.
                Math.max(0, partition.highWatermark()),
                new FetchLimits(request.maxWaitMs(), Math.max(0, request.maxBytes())));
        return new CheckedRequest.Valid<>(replicaId, fetch);
    }

    public static FetchResponse response(
            KnownQuorum quorum, int version, RaftMessage.Fetch fetch, RaftMessage.Answer answer) {
        FetchResponse.PartitionData partition = emptyPartition();
        switch (answer) {
            case RaftMessage.Records found ->
                partition.highWatermark(found.highWatermark()).records(FetchedBatches.write(found.batches()));
            case RaftMessage.SnapshotFirst first ->
                partition.snapshotId(new FetchResponse.SnapshotId()
                        .endOffset(first.snapshot().offset())
                        .epoch(first.snapshot().epoch()));
            case RaftMessage.Diverging diverging ->
                partition.divergingEpoch(new FetchResponse.EpochEndOffset()
                        .endOffset(diverging.end().offset())
                        .epoch(diverging.end().epoch()));
            // A follower that runs Kafka logs this error, and asks again.
            case RaftMessage.Contradiction contradiction -> partition.errorCode(ErrorCode.UNKNOWN_SERVER_ERROR.code());
            default ->
                partition.errorCode(
                        KnownQuorum.notLeading(fetch.epoch(), answer.epoch()).code());
        }
        LeaderAndEpoch leader = quorum.toldTo(fetch.replica().id(), LeaderAndEpoch.of(answer));
        return response(quorum, version, leader, partition);
    }

    private static FetchResponse.PartitionData emptyPartition() {
        return new FetchResponse.PartitionData().highWatermark(UNKNOWN_OFFSET).records(BufferRecords.EMPTY);
    }

    public static Reply read(RaftMessage.Fetch fetch, FetchResponse response) {
        if (response.errorCode() != ErrorCode.NONE.code()) {
            return Reply.failed(response.errorCode());
        }
        Optional<FetchResponse.PartitionData> found = MetadataPartition.of(
                response.responses(),
                topic -> topic.topicId().equals(Uuid.METADATA_TOPIC),
                FetchResponse.FetchableTopicResponse::partitions,
                FetchResponse.PartitionData::partitionIndex);
        if (found.isEmpty()) {
            return Reply.unusable();
        }
        FetchResponse.PartitionData partition = found.get();
        LeaderAndEpoch leader = LeaderAndEpoch.of(
                partition.currentLeader().leaderId(), partition.currentLeader().leaderEpoch());
        return Reply.refused(
                        partition.errorCode(),
                        leader,
                        fetch.epoch(),
                        known -> new RaftMessage.FetchRefused(known.epoch(), known.leaderId()))
                .orElseGet(() -> granted(fetch, leader, partition));
    }

    private static Reply granted(
            RaftMessage.Fetch fetch, LeaderAndEpoch leader, FetchResponse.PartitionData partition) {
        FetchResponse.EpochEndOffset diverging = partition.divergingEpoch();
        FetchResponse.SnapshotId snapshot = partition.snapshotId();
        Optional<String> flaw = flawOf(fetch, leader, partition);
        if (flaw.isPresent()) {
            return new Reply.Failed(flaw.get());
        }
        if (diverging.epoch() >= 0) {
            OffsetAndEpoch end = new OffsetAndEpoch(diverging.endOffset(), diverging.epoch());
            return new Reply.Answered(new RaftMessage.Diverging(leader.epoch(), leader.leaderId(), end));
        }
        if (snapshot.epoch() >= 0) {
            OffsetAndEpoch id = new OffsetAndEpoch(snapshot.endOffset(), snapshot.epoch());
            return new Reply.Answered(new RaftMessage.SnapshotFirst(leader.epoch(), leader.leaderId(), id));
        }
        return FetchedBatches.read(fetch, leader, partition);
    }

    /** Names a number that no leader can have sent in a response without an error. */
    private static Optional<String> flawOf(
            RaftMessage.Fetch fetch, LeaderAndEpoch leader, FetchResponse.PartitionData partition) {
        FetchResponse.EpochEndOffset diverging = partition.divergingEpoch();
        FetchResponse.SnapshotId snapshot = partition.snapshotId();
        if (leader.epoch() != fetch.epoch()) {
            return Optional.of("it accepted a fetch of another epoch than its own");
        }
        if (partition.highWatermark() < UNKNOWN_OFFSET) {
            return Optional.of("it sent a negative high watermark");
        }
        if ((snapshot.epoch() < 0) != (snapshot.endOffset() < 0)) {
            return Optional.of("it named a snapshot without its " + (snapshot.epoch() < 0 ? "epoch" : "offset"));
        }
        if ((diverging.epoch() < 0) != (diverging.endOffset() < 0)) {
            return Optional.of("it named only a part of the point at which the logs diverge");
        }
        OffsetAndEpoch end = fetch.logEnd();
        boolean isBeforeEnd = diverging.epoch() < end.epoch()
                || (diverging.epoch() == end.epoch() && diverging.endOffset() < end.offset());
        return isBeforeEnd ? Optional.empty() : Optional.of("it says that the logs diverge after this log's end");
    }

    /** The response that refuses the whole request. */
    public static FetchResponse failure(ErrorCode error) {
        return new FetchResponse().errorCode(error.code());
    }

    private static FetchResponse response(
            KnownQuorum quorum, int version, LeaderAndEpoch leader, FetchResponse.PartitionData partition) {
        partition.currentLeader(new FetchResponse.LeaderIdAndEpoch()
                .leaderId(leader.leaderIdOnWire())
                .leaderEpoch(leader.epoch()));
        FetchResponse response = new FetchResponse()
                .responses(List.of(new FetchResponse.FetchableTopicResponse()
                        .topicId(Uuid.METADATA_TOPIC)
                        .partitions(List.of(partition))));
        Optional<Voter.Endpoint> address = quorum.addressOf(leader);
        if (version >= FIRST_VERSION_WITH_ADDRESS && address.isPresent()) {
            response.nodeEndpoints(List.of(new FetchResponse.NodeEndpoint()
                    .nodeId(leader.leaderIdOnWire())
                    .host(address.get().host())
                    .port(address.get().port())));
        }
        return response;
    }
}
