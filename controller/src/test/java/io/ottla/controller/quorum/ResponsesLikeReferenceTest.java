package io.ottla.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.FetchLimits;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.wire.message.BeginQuorumEpochResponse;
import io.ottla.wire.message.EndQuorumEpochResponse;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchSnapshotResponse;
import io.ottla.wire.message.VoteResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.raft.RaftUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the responses that Ottla sends to other controllers with those of Kafka's own classes, byte for byte. Also
 * tests that Ottla can read its own responses. Node 3 leads epoch 8.
 */
class ResponsesLikeReferenceTest {
    private static final ListenerName LISTENER = ListenerName.normalised(Reference.LISTENER);
    private static final OptionalInt LEADER = OptionalInt.of(3);
    private static final KnownQuorum QUORUM = Reference.withFolders(8, 3);
    private static final RaftMessage.Fetch FETCH =
            new RaftMessage.Fetch(8, Reference.key(2), new OffsetAndEpoch(120, 6), 110, FetchLimits.DEFAULTS);
    private static final RaftMessage.FetchSnapshot FETCH_SNAPSHOT =
            new RaftMessage.FetchSnapshot(8, Reference.key(2), new OffsetAndEpoch(100, 5), 4, 8 << 20);

    /** A request of epoch 7 is too old for a node in epoch 8. */
    @ParameterizedTest
    @CsvSource({"0, 8, true, NONE", "1, 8, false, NONE", "2, 8, true, NONE", "2, 7, false, FENCED_LEADER_EPOCH"})
    void votes(int version, int requestedEpoch, boolean isGranted, Errors error) {
        RaftMessage.Vote vote =
                new RaftMessage.Vote(requestedEpoch, Reference.key(2), new OffsetAndEpoch(120, 6), false);
        RaftMessage.VoteAnswer answer = new RaftMessage.VoteAnswer(8, LEADER, isGranted);
        VoteResponse response = VoteMessages.response(QUORUM, version, vote, answer);
        assertThat(Reference.hex(response, version))
                .isEqualTo(Reference.hex(
                        RaftUtil.singletonVoteResponse(
                                LISTENER,
                                (short) version,
                                Errors.NONE,
                                Reference.METADATA,
                                error,
                                8,
                                3,
                                isGranted,
                                Reference.endpoints(3)),
                        version));
        assertThat(VoteMessages.read(vote, response, 2)).isEqualTo(new Reply.Answered(answer));
    }

    @ParameterizedTest
    @CsvSource({"0, 8, NONE", "1, 8, NONE", "1, 7, FENCED_LEADER_EPOCH"})
    void beginsOfEpochs(int version, int requestedEpoch, Errors error) {
        RaftMessage.BeginEpoch begin = new RaftMessage.BeginEpoch(requestedEpoch, 2);
        RaftMessage.BeginEpochAnswer answer = new RaftMessage.BeginEpochAnswer(8, LEADER);
        BeginQuorumEpochResponse response = BeginQuorumEpochMessages.response(QUORUM, version, begin, answer);
        assertThat(Reference.hex(response, version))
                .isEqualTo(Reference.hex(
                        RaftUtil.singletonBeginQuorumEpochResponse(
                                LISTENER,
                                (short) version,
                                Errors.NONE,
                                Reference.METADATA,
                                error,
                                8,
                                3,
                                Reference.endpoints(3)),
                        version));
        assertThat(BeginQuorumEpochMessages.read(begin, response)).isEqualTo(new Reply.Answered(answer));
    }

    @ParameterizedTest
    @CsvSource({"0, 8, NONE", "1, 8, NONE", "1, 7, FENCED_LEADER_EPOCH"})
    void endsOfEpochs(int version, int requestedEpoch, Errors error) {
        RaftMessage.EndEpoch end = new RaftMessage.EndEpoch(requestedEpoch, 2, List.of(1));
        RaftMessage.EndEpochAnswer answer = new RaftMessage.EndEpochAnswer(8, LEADER);
        EndQuorumEpochResponse response = EndQuorumEpochMessages.response(QUORUM, version, end, answer);
        assertThat(Reference.hex(response, version))
                .isEqualTo(Reference.hex(
                        RaftUtil.singletonEndQuorumEpochResponse(
                                LISTENER,
                                (short) version,
                                Errors.NONE,
                                Reference.METADATA,
                                error,
                                8,
                                3,
                                Reference.endpoints(3)),
                        version));
        assertThat(EndQuorumEpochMessages.read(end, response)).isEqualTo(new Reply.Answered(answer));
    }

    private static void checkFetch(
            int version,
            RaftMessage.Fetch fetch,
            RaftMessage.Answer answer,
            Consumer<FetchResponseData.PartitionData> fields) {
        FetchResponse response = FetchMessages.response(QUORUM, version, fetch, answer);
        FetchResponseData expected = RaftUtil.singletonFetchResponse(
                LISTENER,
                (short) version,
                Reference.METADATA,
                Uuid.METADATA_TOPIC_ID,
                Errors.NONE,
                3,
                Reference.endpoints(3),
                partition -> {
                    partition.setRecords(MemoryRecords.EMPTY).setHighWatermark(-1);
                    partition.currentLeader().setLeaderEpoch(8).setLeaderId(3);
                    fields.accept(partition);
                });
        assertThat(Reference.hex(response, version)).isEqualTo(Reference.hex(expected, version));
        assertThat(FetchMessages.read(fetch, response)).isEqualTo(new Reply.Answered(answer));
    }

    @ParameterizedTest
    @ValueSource(ints = {13, 15, 17, 18})
    void fetchesWithoutNews(int version) {
        RaftMessage.Answer answer =
                new RaftMessage.Records(8, LEADER, 120, 115, FetchLimits.DEFAULTS.maxBytes(), List.of());
        checkFetch(version, FETCH, answer, partition -> partition.setHighWatermark(115));
    }

    @Test
    void aFetchResponseWithASnapshotIdIsAsInKafka() {
        RaftMessage.Answer answer = new RaftMessage.SnapshotFirst(8, LEADER, new OffsetAndEpoch(100, 5));
        checkFetch(
                18,
                FETCH,
                answer,
                partition -> partition.snapshotId().setEndOffset(100).setEpoch(5));
    }

    @Test
    void aFetchResponseWithADivergingEpochIsAsInKafka() {
        RaftMessage.Answer answer = new RaftMessage.Diverging(8, LEADER, new OffsetAndEpoch(90, 4));
        checkFetch(
                18,
                FETCH,
                answer,
                partition -> partition.divergingEpoch().setEndOffset(90).setEpoch(4));
    }

    @ParameterizedTest
    @CsvSource({"7, FENCED_LEADER_EPOCH", "8, NOT_LEADER_OR_FOLLOWER"})
    void fetchesFromANodeThatDoesNotLead(int requestedEpoch, Errors error) {
        RaftMessage.Fetch fetch =
                new RaftMessage.Fetch(requestedEpoch, FETCH.replica(), FETCH.logEnd(), 110, FetchLimits.DEFAULTS);
        checkFetch(
                18, fetch, new RaftMessage.FetchRefused(8, LEADER), partition -> partition.setErrorCode(error.code()));
    }

    private static void checkSnapshot(
            RaftMessage.Answer answer, Consumer<FetchSnapshotResponseData.PartitionSnapshot> fields) {
        FetchSnapshotResponse response = FetchSnapshotMessages.response(QUORUM, 1, FETCH_SNAPSHOT, answer);
        FetchSnapshotResponseData expected = RaftUtil.singletonFetchSnapshotResponse(
                LISTENER, (short) 1, Reference.METADATA, 3, Reference.endpoints(3), partition -> {
                    partition.setUnalignedRecords(MemoryRecords.EMPTY);
                    partition.currentLeader().setLeaderEpoch(8).setLeaderId(3);
                    fields.accept(partition);
                    return partition;
                });
        assertThat(Reference.hex(response, 1)).isEqualTo(Reference.hex(expected, 1));
        assertThat(FetchSnapshotMessages.read(FETCH_SNAPSHOT, response)).isEqualTo(new Reply.Answered(answer));
    }

    @Test
    void aPieceOfASnapshotIsSentAsByKafka() {
        ByteBuffer bytes = ByteBuffer.wrap(new byte[] {4, 5, 6});
        checkSnapshot(new RaftMessage.SnapshotPiece(8, LEADER, new OffsetAndEpoch(100, 5), 7, 4, bytes), partition -> {
            partition.snapshotId().setEndOffset(100).setEpoch(5);
            partition.setSize(7).setPosition(4).setUnalignedRecords(new UnalignedMemoryRecords(bytes));
        });
    }

    @Test
    void aMissingSnapshotIsReportedAsByKafka() {
        checkSnapshot(
                new RaftMessage.SnapshotGone(8, LEADER),
                partition -> partition.setErrorCode(Errors.SNAPSHOT_NOT_FOUND.code()));
    }

    @Test
    void aNodeThatDoesNotLeadRefusesSnapshotFetchesAsInKafka() {
        checkSnapshot(
                new RaftMessage.FetchRefused(8, LEADER),
                partition -> partition.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code()));
    }
}
