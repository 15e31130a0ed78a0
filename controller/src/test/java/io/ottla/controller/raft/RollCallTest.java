package io.ottla.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the messages of voter 1, whose log is empty, to the voters 2 and 3. */
final class RollCallTest {
    private static final OffsetAndEpoch EMPTY = new OffsetAndEpoch(0, 0);
    private static final OffsetAndEpoch SHORTER = new OffsetAndEpoch(8, 4);
    private static final OffsetAndEpoch LONGER = new OffsetAndEpoch(9, 4);

    private RaftCore core = among(1, 2, 3);
    private final Map<Integer, Envelope> lastSent = new HashMap<>();

    private static RaftCore among(Integer... voters) {
        return among(RaftTimeouts.DEFAULTS, voters);
    }

    private static RaftCore among(RaftTimeouts timeouts, Integer... voters) {
        return new RaftCore(
                key(1),
                VoterHistory.of(SimulatedMember.Entry.voterSet(List.of(voters))),
                ElectionState.INITIAL,
                LogView.EMPTY,
                timeouts,
                new Random(1));
    }

    private static ReplicaKey key(int id) {
        return new ReplicaKey(id, new Uuid(id, id));
    }

    private List<Envelope> step(RaftInput input) {
        List<Envelope> sent = core.step(input, 0).messages();
        sent.forEach(message -> lastSent.put(message.peer(), message));
        return sent;
    }

    private void start(Forgotten forgotten) {
        step(new RaftInput.Start(0, Optional.of(forgotten), 0));
    }

    private void answer(int peer, RaftMessage.Answer answer) {
        step(new RaftInput.Received(new Envelope(peer, lastSent.get(peer).correlation(), answer)));
    }

    private boolean votesFor(int id, int epoch, OffsetAndEpoch logEnd, Integer... voters) {
        Envelope request = new Envelope(id, 1, new RaftMessage.Vote(epoch, key(id), logEnd, false, List.of(voters)));
        return ((RaftMessage.VoteAnswer)
                        step(new RaftInput.Received(request)).getFirst().message())
                .isGranted();
    }

    @Test
    void fetchesCountOnlyAfterAllVotersHaveAnswered() {
        start(Forgotten.MAYBE_NEW);
        OptionalInt leader = OptionalInt.of(2);

        answer(2, new RaftMessage.VoteAnswer(5, leader, false));
        assertThat(((RaftMessage.Fetch) lastSent.get(2).message()).replica()).isEqualTo(ReplicaKey.NOBODY);

        answer(3, new RaftMessage.VoteAnswer(5, leader, false));
        answer(2, new RaftMessage.Records(5, leader, 0, RaftMessage.Records.UNKNOWN, 0, List.of()));
        assertThat(((RaftMessage.Fetch) lastSent.get(2).message()).replica()).isEqualTo(key(1));
    }

    /** The leader then neither makes it a voter again, nor removes a voter that it would wait for. */
    @Test
    void aCountedFetchTellsNoHighWatermarkUntilTheVoterHasCaughtUp() {
        start(Forgotten.MAYBE_NEW);
        OptionalInt leader = OptionalInt.of(2);
        answer(3, new RaftMessage.VoteAnswer(5, OptionalInt.empty(), false));
        answer(2, new RaftMessage.VoteAnswer(5, leader, false));

        copy(0, 3, 6);
        assertThat(((RaftMessage.Fetch) lastSent.get(2).message()).highWatermark())
                .isZero();

        copy(3, 6, 6);
        assertThat(((RaftMessage.Fetch) lastSent.get(2).message()).highWatermark())
                .isEqualTo(6);
    }

    private void copy(long fromOffset, long endOffset, long highWatermark) {
        LogBatch batch = new LogBatch(5, fromOffset, endOffset, ByteBuffer.allocate(0), Optional.empty());
        answer(2, new RaftMessage.Records(5, OptionalInt.of(2), fromOffset, highWatermark, 0, List.of(batch)));
        step(new RaftInput.Durable(endOffset));
    }

    @Test
    void anObserverCannotBeAddedWhileItAbstains() {
        core = among(2, 3);
        start(Forgotten.MAYBE_NEW);

        answer(Envelope.ANY_NODE, new RaftMessage.FetchRefused(5, OptionalInt.of(2)));

        assertThat(((RaftMessage.Fetch) lastSent.get(2).message()).replica()).isEqualTo(ReplicaKey.NOBODY);
    }

    @Test
    void theFirstVoteIsForTheBestLogInALaterEpoch() {
        start(Forgotten.MAYBE_NEW);

        assertThat(votesFor(2, 5, SHORTER)).as("before voter 3 was heard").isFalse();
        assertThat(votesFor(3, 5, LONGER))
                .as("in an epoch that may have had its vote")
                .isFalse();
        assertThat(votesFor(2, 6, SHORTER)).as("for the shorter log").isFalse();
        assertThat(votesFor(3, 6, LONGER)).isTrue();
    }

    @Test
    void theVotersOfTheBestLogAreAwaitedToo() {
        start(Forgotten.MAYBE_NEW);
        votesFor(3, 5, SHORTER, 1, 2, 3, 5);

        assertThat(votesFor(2, 6, LONGER, 1, 2, 4)).isFalse();
        assertThat(core.abstention()).contains(new Abstention(List.of(4), false));

        votesFor(4, 6, LONGER, 1, 2, 4);
        assertThat(votesFor(2, 7, LONGER, 1, 2, 4)).isTrue();
    }

    @Test
    void aVoterThatLacksItsOwnAdditionTellsItsLogByAFetch() {
        start(Forgotten.MAYBE_NEW);
        votesFor(3, 5, SHORTER, 1, 2, 3);
        votesFor(2, 5, LONGER, 1, 2, 3, 4);

        looksForLeader(4, 6, SHORTER);
        assertThat(core.abstention()).as("after a fetch in a later epoch").isPresent();
        looksForLeader(4, 5, new OffsetAndEpoch(10, 4));
        assertThat(core.abstention()).as("after a fetch with a better log").isPresent();

        looksForLeader(4, 5, SHORTER);
        assertThat(votesFor(2, 6, LONGER, 1, 2, 3, 4)).isTrue();
    }

    private void looksForLeader(int id, int epoch, OffsetAndEpoch logEnd) {
        RaftMessage.Fetch fetch = new RaftMessage.Fetch(epoch, key(id), logEnd, 0, FetchLimits.NO_WAIT);
        step(new RaftInput.Received(new Envelope(id, 1, fetch)));
    }

    /** Voter 3 and an emptied one may have gone on without the removal. */
    @Test
    void aCandidateNamesARemovedVoterUntilTheRemovalIsCommitted() {
        VoterHistory history = VoterHistory.of(SimulatedMember.Entry.voterSet(List.of(1, 2, 3)))
                .with(8, SimulatedMember.Entry.voterSet(List.of(1, 2)));

        assertThat(history.possibleIds(8)).containsExactly(1, 2, 3);
        assertThat(history.possibleIds(9)).containsExactly(1, 2);
    }

    @Test
    void aVoterThatKnowsOfLostRecordsFoundsNoNewCluster() {
        start(new Forgotten(1, false));
        votesFor(2, 1, EMPTY);
        votesFor(3, 1, EMPTY);

        assertThat(core.abstention()).contains(new Abstention(List.of(), false));
    }

    @Test
    void emptyVotersWaitForTheThirdAsLongAsTheyAreTold() {
        core = among(new RaftTimeouts(1_000, 2_000, 2_000, 20, 500_000), 1, 2, 3);
        start(Forgotten.MAYBE_NEW);
        votesFor(2, 1, EMPTY);

        core.step(new RaftInput.Tick(), 499_000);
        assertThat(core.abstention()).contains(new Abstention(List.of(3), true));

        core.step(new RaftInput.Tick(), 500_000);
        assertThat(core.abstention()).isEmpty();
    }
}
