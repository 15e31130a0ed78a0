package io.ottla.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.wire.io.Uuid;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pre-vote hides a wrong rule for votes in most elections, so the simulations seldom show one. */
final class VoteRulesTest {
    private static final int EPOCH = 8;
    private static final ReplicaKey CANDIDATE = new ReplicaKey(2, Uuid.ZERO);
    private static final ReplicaKey RIVAL = new ReplicaKey(3, Uuid.ZERO);
    private static final Role UNATTACHED = new Role.Unattached(EPOCH, OptionalInt.empty(), 1_000);

    /** The voter's log ends at offset 100, in epoch 5. */
    private static final LogView LOG = LogView.endingWith(5, 100);

    private static final OffsetAndEpoch SAME_END = new OffsetAndEpoch(100, 5);
    private static final OffsetAndEpoch SHORTER_END = new OffsetAndEpoch(99, 5);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyACandidateWhoseLogIsAsNewAsTheVotersIsGranted(boolean isPreVote) {
        assertThat(isGranted(SAME_END, isPreVote, Optional.empty())).isTrue();
        assertThat(isGranted(new OffsetAndEpoch(50, 6), isPreVote, Optional.empty()))
                .isTrue();
        assertThat(isGranted(SHORTER_END, isPreVote, Optional.empty())).isFalse();
        assertThat(isGranted(new OffsetAndEpoch(200, 4), isPreVote, Optional.empty()))
                .isFalse();
    }

    @Test
    void aVoterHasOneVoteInAnEpoch() {
        assertThat(isGranted(SAME_END, false, Optional.of(RIVAL))).isFalse();
        assertThat(isGranted(SAME_END, false, Optional.of(CANDIDATE))).isTrue();
    }

    @Test
    void aCandidateThatAsksAgainWithAShorterLogIsRefused() {
        assertThat(isGranted(SHORTER_END, false, Optional.of(CANDIDATE))).isFalse();
    }

    private static boolean isGranted(OffsetAndEpoch logEnd, boolean isPreVote, Optional<ReplicaKey> votedFor) {
        RaftMessage.Vote vote = new RaftMessage.Vote(EPOCH, CANDIDATE, logEnd, isPreVote);
        return ElectionRules.isGranted(vote, UNATTACHED, new ElectionState(EPOCH, OptionalInt.empty(), votedFor), LOG);
    }
}
