package io.ottla.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.FetchLimits;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.BeginQuorumEpochRequest;
import io.ottla.wire.message.EndQuorumEpochRequest;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchSnapshotRequest;
import io.ottla.wire.message.VoteRequest;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.raft.RaftUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that Ottla's requests have the same bytes as Kafka's, and that Ottla understands Kafka's requests. */
class RequestsLikeReferenceTest {
    private static final OffsetAndEpoch LOG_END = new OffsetAndEpoch(120, 6);

    /** @param hasFolders whether a voter is known by its id and the id of its folder, not by its id alone */
    private static KnownQuorum quorum(boolean hasFolders) {
        return hasFolders ? Reference.withFolders(7, -1) : Reference.withStaticVoters(7, -1);
    }

    private static VoteRequestData vote(boolean hasFolders, boolean isPreVote) {
        return RaftUtil.singletonVoteRequest(
                Reference.METADATA,
                Reference.CLUSTER,
                8,
                Reference.kafkaKey(1, true),
                Reference.kafkaKey(2, hasFolders),
                6,
                120,
                isPreVote);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void votesAreRequestedAsByKafka(boolean hasFolders, boolean isPreVote) {
        RaftMessage.Vote vote = new RaftMessage.Vote(8, Reference.key(1), LOG_END, isPreVote);
        VoteRequest request = VoteMessages.request(quorum(hasFolders), 2, vote, 2);
        assertThat(Reference.hex(request, 2)).isEqualTo(Reference.hex(vote(hasFolders, isPreVote), 2));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "2, false", "2, true"})
    void votesOfAllVersionsAreUnderstood(int version, boolean isPreVote) {
        VoteRequestData sent = RaftUtil.singletonVoteRequest(
                Reference.METADATA,
                Reference.CLUSTER,
                8,
                Reference.kafkaKey(2, version > 0),
                Reference.kafkaKey(1, version > 0),
                6,
                120,
                isPreVote);
        VoteRequest request = VoteRequest.read(Reference.reader(sent, version), version);
        RaftMessage.Vote vote = new RaftMessage.Vote(
                8, version > 0 ? Reference.key(2) : quorum(false).voterKey(2), LOG_END, isPreVote);
        assertThat(VoteMessages.check(quorum(true), request, version)).isEqualTo(new CheckedRequest.Valid<>(2, vote));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theVotersThatACandidateNamesSurviveTheReferencesReader(int version) {
        RaftMessage.Vote vote = new RaftMessage.Vote(8, Reference.key(2), LOG_END, false, List.of(1, 2, 70_000));
        String sent = Reference.hex(VoteMessages.request(quorum(true), 1, vote, version), version);
        ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(sent));
        VoteRequestData read = new VoteRequestData(new ByteBufferAccessor(bytes), (short) version);

        VoteRequest request = VoteRequest.read(Reference.reader(read, version), version);

        assertThat(VoteMessages.check(quorum(true), request, version)).isEqualTo(new CheckedRequest.Valid<>(2, vote));
    }

    private static BeginQuorumEpochRequestData begin(int leaderId, int voterId, boolean hasFolders) {
        return RaftUtil.singletonBeginQuorumEpochRequest(
                Reference.METADATA,
                Reference.CLUSTER,
                8,
                leaderId,
                Reference.endpoints(leaderId),
                Reference.kafkaKey(voterId, hasFolders));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theBeginOfAnEpochIsAnnouncedAsByKafka(boolean hasFolders) {
        BeginQuorumEpochRequest request =
                BeginQuorumEpochMessages.request(quorum(hasFolders), 2, new RaftMessage.BeginEpoch(8, 1));
        assertThat(Reference.hex(request, 1)).isEqualTo(Reference.hex(begin(1, 2, hasFolders), 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theBeginOfAnEpochIsUnderstood(int version) {
        BeginQuorumEpochRequest request =
                BeginQuorumEpochRequest.read(Reference.reader(begin(3, 1, version > 0), version), version);
        assertThat(BeginQuorumEpochMessages.check(quorum(true), request, version))
                .isEqualTo(new CheckedRequest.Valid<>(3, new RaftMessage.BeginEpoch(8, 3)));
    }

    private static EndQuorumEpochRequestData end(int leaderId, boolean hasFolders, int... successors) {
        return RaftUtil.singletonEndQuorumEpochRequest(
                Reference.METADATA,
                Reference.CLUSTER,
                7,
                leaderId,
                List.of(Reference.kafkaKey(successors[0], hasFolders), Reference.kafkaKey(successors[1], hasFolders)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theEndOfAnEpochIsAnnouncedAsByKafka(boolean hasFolders) {
        EndQuorumEpochRequest request =
                EndQuorumEpochMessages.request(quorum(hasFolders), new RaftMessage.EndEpoch(7, 1, List.of(3, 2)));
        assertThat(Reference.hex(request, 1)).isEqualTo(Reference.hex(end(1, hasFolders, 3, 2), 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theEndOfAnEpochIsUnderstood(int version) {
        EndQuorumEpochRequest request =
                EndQuorumEpochRequest.read(Reference.reader(end(3, version > 0, 1, 2), version), version);
        assertThat(EndQuorumEpochMessages.check(quorum(true), request, version))
                .isEqualTo(new CheckedRequest.Valid<>(3, new RaftMessage.EndEpoch(7, 3, List.of(1, 2))));
    }

    /** The request names a voter that had the id of this node, but another folder. */
    @Test
    void aFormerVoterWithTheSameIdIsNoSuccessor() {
        EndQuorumEpochRequest request = EndQuorumEpochRequest.read(Reference.reader(end(3, true, 1, 2), 1), 1);
        request.topics().get(0).partitions().get(0).preferredCandidates().get(0).candidateDirectoryId(new Uuid(8, 8));
        assertThat(EndQuorumEpochMessages.check(quorum(true), request, 1))
                .isEqualTo(new CheckedRequest.Valid<>(3, new RaftMessage.EndEpoch(7, 3, List.of(2))));
    }

    /** Built as {@code KafkaRaftClient.buildFetchRequest} does. */
    private static FetchRequestData fetch(int replicaId) {
        return RaftUtil.singletonFetchRequest(
                        Reference.METADATA,
                        org.apache.kafka.common.Uuid.METADATA_TOPIC_ID,
                        partition -> partition
                                .setCurrentLeaderEpoch(7)
                                .setLastFetchedEpoch(6)
                                .setFetchOffset(120)
                                .setReplicaDirectoryId(Reference.kafkaKey(replicaId, true)
                                        .directoryId()
                                        .get())
                                .setHighWatermark(110))
                .setMaxBytes(8 * 1024 * 1024)
                .setMaxWaitMs(500)
                .setClusterId(Reference.CLUSTER)
                .setReplicaState(new FetchRequestData.ReplicaState().setReplicaId(replicaId));
    }

    @ParameterizedTest
    @ValueSource(ints = {17, 18})
    void recordsAreFetchedAsByKafka(int version) {
        RaftMessage.Fetch fetch = new RaftMessage.Fetch(7, Reference.key(1), LOG_END, 110, FetchLimits.DEFAULTS);
        FetchRequest request = FetchMessages.request(quorum(true), fetch);
        assertThat(Reference.hex(request, version)).isEqualTo(Reference.hex(fetch(1), version));
    }

    @ParameterizedTest
    @ValueSource(ints = {17, 18})
    void fetchesAreUnderstood(int version) {
        FetchRequest request = FetchRequest.read(Reference.reader(fetch(2), version), version);
        long highWatermark = version < 18 ? Long.MAX_VALUE : 110;
        assertThat(FetchMessages.check(quorum(true), request, version))
                .isEqualTo(new CheckedRequest.Valid<>(
                        2, new RaftMessage.Fetch(7, Reference.key(2), LOG_END, highWatermark, FetchLimits.DEFAULTS)));
    }

    /**
     * A leader answers a fetch at once if its high watermark is above the follower's. A follower without a high
     * watermark sends -1, which counts as 0. Otherwise a leader with the high watermark 0 would answer at once, without
     * records.
     */
    @Test
    void aFollowersUnknownHighWatermarkCountsAsZero() {
        FetchRequestData sent = fetch(2);
        sent.topics().get(0).partitions().get(0).setHighWatermark(-1);
        FetchRequest request = FetchRequest.read(Reference.reader(sent, 18), 18);
        assertThat(FetchMessages.check(quorum(true), request, 18))
                .isEqualTo(new CheckedRequest.Valid<>(
                        2, new RaftMessage.Fetch(7, Reference.key(2), LOG_END, 0, FetchLimits.DEFAULTS)));
    }

    private static FetchSnapshotRequestData fetchSnapshot(int replicaId) {
        return RaftUtil.singletonFetchSnapshotRequest(
                Reference.CLUSTER,
                Reference.kafkaKey(replicaId, true),
                Reference.METADATA,
                7,
                new org.apache.kafka.server.common.OffsetAndEpoch(100, 5),
                8 * 1024 * 1024,
                4_000);
    }

    private static RaftMessage.FetchSnapshot snapshotFetchOf(int replicaId) {
        return new RaftMessage.FetchSnapshot(7, Reference.key(replicaId), new OffsetAndEpoch(100, 5), 4_000, 8 << 20);
    }

    @Test
    void snapshotsAreFetchedAsByKafka() {
        FetchSnapshotRequest request = FetchSnapshotMessages.request(quorum(true), snapshotFetchOf(1));
        assertThat(Reference.hex(request, 1)).isEqualTo(Reference.hex(fetchSnapshot(1), 1));
    }

    @Test
    void fetchesOfSnapshotsAreUnderstood() {
        FetchSnapshotRequest request = FetchSnapshotRequest.read(Reference.reader(fetchSnapshot(2), 1), 1);
        assertThat(FetchSnapshotMessages.check(quorum(true), request))
                .isEqualTo(new CheckedRequest.Valid<>(2, snapshotFetchOf(2)));
    }
}
