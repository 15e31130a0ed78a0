package io.ottla.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.FetchLimits;
import io.ottla.controller.raft.LogBatch;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.VoterSet;
import io.ottla.controller.record.ControlRecords;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchSnapshotResponse;
import io.ottla.wire.message.VoteResponse;
import io.ottla.wire.message.VotersRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a node reads responses with errors, new epochs or damaged records. Node 3 leads epoch 8. */
class UnusableResponsesTest {
    private static final OptionalInt LEADER = OptionalInt.of(3);
    private static final KnownQuorum QUORUM = Reference.withFolders(8, 3);
    private static final RaftMessage.Fetch FETCH =
            new RaftMessage.Fetch(8, Reference.key(1), new OffsetAndEpoch(120, 6), 110, FetchLimits.DEFAULTS);
    private static final RaftMessage.FetchSnapshot FETCH_SNAPSHOT =
            new RaftMessage.FetchSnapshot(8, Reference.key(1), new OffsetAndEpoch(100, 5), 4, 8 << 20);

    private static Reply read(ByteBuffer records) {
        LogBatch sent = new LogBatch(8, 120, 121, records, Optional.empty());
        RaftMessage.Records answer =
                new RaftMessage.Records(8, LEADER, 120, 115, FetchLimits.DEFAULTS.maxBytes(), List.of(sent));
        return FetchMessages.read(FETCH, FetchMessages.response(QUORUM, 18, FETCH, answer));
    }

    private static List<LogBatch> batches(Reply reply) {
        assertThat(reply).isInstanceOf(Reply.Answered.class);
        return ((RaftMessage.Records) ((Reply.Answered) reply).answer()).batches();
    }

    private static ByteBuffer batch(long baseOffset, int epoch) {
        return new ControlRecords(baseOffset, epoch, 0)
                .leaderChange(3, List.of(1, 2, 3), List.of(3))
                .build();
    }

    private static ByteBuffer together(ByteBuffer first, ByteBuffer second) {
        return ByteBuffer.allocate(first.remaining() + second.remaining())
                .put(first.duplicate())
                .put(second.duplicate())
                .flip();
    }

    @ParameterizedTest
    @CsvSource({
        "BROKER_NOT_AVAILABLE, it responded with BROKER_NOT_AVAILABLE",
        "UNKNOWN_SERVER_ERROR, it responded with UNKNOWN_SERVER_ERROR",
        "INCONSISTENT_CLUSTER_ID, it belongs to another cluster. Compare cluster.id in the meta.properties of both"
                + " nodes"
    })
    void anErrorOfTheWholeRequestIsAFailure(ErrorCode error, String why) {
        Reply failed = new Reply.Failed(why);
        RaftMessage.Vote vote = new RaftMessage.Vote(8, Reference.key(1), FETCH.logEnd(), true);
        assertThat(VoteMessages.read(vote, VoteMessages.failure(error), 2)).isEqualTo(failed);
        assertThat(FetchMessages.read(FETCH, FetchMessages.failure(error))).isEqualTo(failed);
    }

    @Test
    void aNewerEpochIsReadFromARefusal() {
        RaftMessage.Vote vote = new RaftMessage.Vote(7, Reference.key(1), FETCH.logEnd(), false);
        VoteResponse response = VoteMessages.response(QUORUM, 2, vote, new RaftMessage.VoteAnswer(8, LEADER, false));
        response.topics().get(0).partitions().get(0).errorCode(ErrorCode.INVALID_VOTER_KEY.code());
        assertThat(VoteMessages.read(vote, response, 2))
                .isEqualTo(new Reply.Answered(new RaftMessage.VoteAnswer(8, LEADER, false)));
    }

    @Test
    void aResponseFromAnOlderEpochIsAFailure() {
        RaftMessage.Fetch fetch = new RaftMessage.Fetch(9, FETCH.replica(), FETCH.logEnd(), 110, FetchLimits.DEFAULTS);
        FetchResponse response = FetchMessages.response(QUORUM, 18, fetch, new RaftMessage.FetchRefused(8, LEADER));
        assertThat(FetchMessages.read(fetch, response)).isEqualTo(new Reply.Failed("it is still in epoch 8"));
    }

    @Test
    void batchesAreReadWithTheVotersThatTheyName() {
        ByteBuffer voters = new ControlRecords(121, 8, 0)
                .voters(new VotersRecord().voters(List.of(new VotersRecord.Voter().voterId(4))))
                .build();
        List<LogBatch> batches = batches(read(together(batch(120, 7), voters)));
        assertThat(batches).extracting(LogBatch::epoch).containsExactly(7, 8);
        assertThat(batches).extracting(LogBatch::endOffset).containsExactly(121L, 122L);
        assertThat(batches.get(0).voters()).isEmpty();
        assertThat(batches.get(1).voters().map(VoterSet::ids)).isEqualTo(Optional.of(Set.of(4)));
        assertThat(batches.get(1).bytes()).isEqualTo(voters);
    }

    @Test
    void aBatchThatIsCutOffIsLeftOut() {
        ByteBuffer both = together(batch(120, 7), batch(121, 7));
        assertThat(batches(read(both.limit(both.limit() - 1)))).hasSize(1);
    }

    @Test
    void batchesOfALaterEpochAreLeftOut() {
        assertThat(batches(read(together(batch(120, 8), batch(121, 9))))).hasSize(1);
    }

    @Test
    void aGapOrDamageIsAFailure() {
        assertThat(read(batch(121, 8))).isInstanceOf(Reply.Failed.class);
        ByteBuffer damaged = batch(120, 8);
        damaged.put(damaged.limit() - 1, (byte) ~damaged.get(damaged.limit() - 1));
        assertThat(read(damaged)).isInstanceOf(Reply.Failed.class);
    }

    @Test
    void aPieceWithTheWrongSnapshotIdOrPositionIsAFailure() {
        assertThat(readPiece(new OffsetAndEpoch(100, 6), 4)).isInstanceOf(Reply.Failed.class);
        assertThat(readPiece(new OffsetAndEpoch(100, 5), 3)).isInstanceOf(Reply.Failed.class);
        assertThat(readPiece(new OffsetAndEpoch(100, 5), 4)).isInstanceOf(Reply.Answered.class);
    }

    private static Reply readPiece(OffsetAndEpoch snapshot, long position) {
        ByteBuffer bytes = ByteBuffer.wrap(new byte[] {1, 2, 3});
        RaftMessage.SnapshotPiece piece = new RaftMessage.SnapshotPiece(8, LEADER, snapshot, 10, position, bytes);
        FetchSnapshotResponse response = FetchSnapshotMessages.response(QUORUM, 1, FETCH_SNAPSHOT, piece);
        return FetchSnapshotMessages.read(FETCH_SNAPSHOT, response);
    }

    @Test
    void aFollowerWithMoreCommittedRecordsThanTheLeaderGetsAnError() {
        FetchResponse response = FetchMessages.response(QUORUM, 18, FETCH, new RaftMessage.Contradiction(8, LEADER));

        assertThat(FetchMessages.read(FETCH, response))
                .isEqualTo(new Reply.Failed("it responded with UNKNOWN_SERVER_ERROR"));
    }

    @Test
    void aPieceIsNoLargerThanTheFollowerAllows() {
        OffsetAndEpoch snapshot = new OffsetAndEpoch(100, 5);
        RaftMessage.FetchSnapshot fetch = new RaftMessage.FetchSnapshot(8, Reference.key(1), snapshot, 4, 2);
        ByteBuffer bytes = ByteBuffer.wrap(new byte[] {1, 2, 3});
        RaftMessage.SnapshotPiece piece = new RaftMessage.SnapshotPiece(8, LEADER, snapshot, 10, 4, bytes);

        Reply reply = FetchSnapshotMessages.read(fetch, FetchSnapshotMessages.response(QUORUM, 1, fetch, piece));

        assertThat(((RaftMessage.SnapshotPiece) ((Reply.Answered) reply).answer()).bytes())
                .isEqualTo(ByteBuffer.wrap(new byte[] {1, 2}));
    }

    @Test
    void aBatchWhoseEpochGoesBackIsAFailure() {
        assertThat(read(batch(120, 5))).isInstanceOf(Reply.Failed.class);
        assertThat(read(together(batch(120, 7), batch(121, 6)))).isInstanceOf(Reply.Failed.class);
    }

    /** The follower's log ends at offset 120 in epoch 6. */
    @ParameterizedTest
    @CsvSource({"6, 119, true", "5, 300, true", "6, 120, false", "7, 100, false", "6, -100, false", "-6, 100, false"})
    void logsCanDivergeOnlyBeforeTheFollowersEnd(int epoch, long offset, boolean isPossible) {
        RaftMessage.Answer diverging = new RaftMessage.Diverging(8, LEADER, new OffsetAndEpoch(offset, epoch));

        assertThat(sent(diverging)).isInstanceOf(isPossible ? Reply.Answered.class : Reply.Failed.class);
    }

    @Test
    void recordsFromALeaderOfAnotherEpochAreAFailure() {
        assertThat(sent(new RaftMessage.Records(9, LEADER, 120, 115, 0, List.of())))
                .isInstanceOf(Reply.Failed.class);
    }

    @Test
    void aNegativeHighWatermarkIsAFailure() {
        assertThat(sent(new RaftMessage.Records(8, LEADER, 120, -2, 0, List.of())))
                .isInstanceOf(Reply.Failed.class);
    }

    private static Reply sent(RaftMessage.Answer answer) {
        return FetchMessages.read(FETCH, FetchMessages.response(QUORUM, 18, FETCH, answer));
    }
}
