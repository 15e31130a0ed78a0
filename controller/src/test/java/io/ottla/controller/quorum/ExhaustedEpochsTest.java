package io.ottla.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.ElectionState;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.LogView;
import io.ottla.controller.raft.RaftCore;
import io.ottla.controller.raft.RaftInput;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.RaftTimeouts;
import io.ottla.controller.raft.Role;
import io.ottla.controller.raft.Voter;
import io.ottla.controller.raft.VoterHistory;
import io.ottla.controller.raft.VoterSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request cannot use up the epochs. A voter stores its epoch, so not even a restart would help then. */
class ExhaustedEpochsTest {
    private static final OffsetAndEpoch LOG_END = new OffsetAndEpoch(120, 6);

    private static CheckedRequest<RaftMessage.Vote, ?> vote(int ownEpoch, int epoch) {
        KnownQuorum quorum = Reference.withFolders(ownEpoch, -1);
        RaftMessage.Vote vote = new RaftMessage.Vote(epoch, Reference.key(2), LOG_END, false);
        return VoteMessages.check(quorum, VoteMessages.request(quorum, 1, vote, 2), 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE, Integer.MAX_VALUE - 1, KnownQuorum.LEAP_EPOCH_MAX})
    void electionsGoOnAfterAVoteWithAHugeEpoch(int epoch) {
        VoterSet alone = new VoterSet(List.of(new Voter(Reference.key(1), List.of(), (short) 0, (short) 1)));
        RaftCore core = new RaftCore(
                Reference.key(1),
                VoterHistory.of(alone),
                ElectionState.INITIAL,
                LogView.after(LOG_END),
                RaftTimeouts.DEFAULTS,
                new Random(1));
        core.step(new RaftInput.Start(), 0);

        if (vote(core.role().epoch(), epoch) instanceof CheckedRequest.Valid<RaftMessage.Vote, ?> valid) {
            core.step(new RaftInput.Received(new Envelope(2, 1, valid.request())), 0);
        }

        for (long nowMs = 10_000; nowMs <= 30_000; nowMs += 10_000) {
            core.step(new RaftInput.Resign(), nowMs - 5_000);
            core.step(new RaftInput.Tick(), nowMs);
            assertThat(core.role()).isInstanceOf(Role.Leader.class);
        }
    }

    @Test
    void beyondTheLimitEpochsRiseOneByOne() {
        int limit = KnownQuorum.LEAP_EPOCH_MAX;

        assertThat(vote(7, limit)).isInstanceOf(CheckedRequest.Valid.class);
        assertThat(vote(limit, limit + 1)).isInstanceOf(CheckedRequest.Valid.class);
        assertThat(vote(limit, limit + 2)).isInstanceOf(CheckedRequest.Refused.class);
    }
}
