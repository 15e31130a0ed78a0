package io.ottla.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.VoteRequest;
import io.ottla.wire.message.VoteResponse;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Elections beside Kafka 3.9, which knows Vote up to version 1. */
class VoterWithoutPreVoteTest {
    private static final int VERSION = 1;
    private static final int EPOCH = 5;

    private static RaftMessage.Vote vote(boolean isPreVote) {
        return new RaftMessage.Vote(EPOCH, Reference.key(2), new OffsetAndEpoch(10, 4), isPreVote);
    }

    private static CheckedRequest<RaftMessage.Vote, VoteResponse> send(RaftMessage.Vote vote, KnownQuorum voter) {
        ByteBuffer bytes = Encoder.encode(VoteMessages.request(voter, 1, vote, VERSION), VERSION);
        return VoteMessages.check(voter, VoteRequest.read(new WireReader(bytes), VERSION), VERSION);
    }

    @Test
    void aVoteArrivesAsItIs() {
        assertThat(VoteMessages.SENT.contains(VERSION)).isTrue();
        assertThat(send(vote(false), Reference.withFolders(4, -1)))
                .isEqualTo(new CheckedRequest.Valid<>(2, vote(false)));
    }

    @ParameterizedTest
    @CsvSource({"5, -1, true", "5, 3, false", "4, 3, true", "6, -1, false"})
    void aPreVoteUsesUpNoVoteAndIsGrantedWithoutALeader(int epoch, int leader, boolean isGranted) {
        var refused = (CheckedRequest.Refused<RaftMessage.Vote, VoteResponse>)
                send(vote(true), Reference.withFolders(epoch, leader));

        OptionalInt known = leader < 0 || epoch < EPOCH ? OptionalInt.empty() : OptionalInt.of(leader);
        assertThat(VoteMessages.read(vote(true), refused.response(), VERSION))
                .isEqualTo(new Reply.Answered(new RaftMessage.VoteAnswer(Math.max(epoch, EPOCH), known, isGranted)));
    }
}
