package io.ottla.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests node 2, which follows node 1 and learns that the process of another node has ended. */
final class EndedLeaderTest {
    private static final int LEADER = 1;
    private static final int OTHER = 3;

    private final RaftCore follower = member(2);

    private static RaftCore member(int id) {
        return new RaftCore(
                key(id),
                VoterHistory.of(new VoterSet(Stream.of(LEADER, 2, OTHER)
                        .map(voter -> new Voter(key(voter), List.of(), (short) 0, (short) 1))
                        .toList())),
                ElectionState.INITIAL,
                LogView.EMPTY,
                RaftTimeouts.DEFAULTS,
                new Random(1));
    }

    private static ReplicaKey key(int id) {
        return new ReplicaKey(id, new Uuid(id, id));
    }

    /** The follower has an answer from its leader, so it sees no reason for an election. */
    @BeforeEach
    void follow() {
        follower.step(new RaftInput.Start(), 0);
        Ready fetching = receive(LEADER, 1, new RaftMessage.BeginEpoch(1, LEADER));
        long correlation = fetching.messages().stream()
                .filter(message -> message.message() instanceof RaftMessage.Fetch)
                .findFirst()
                .orElseThrow()
                .correlation();
        receive(LEADER, correlation, new RaftMessage.Records(1, OptionalInt.of(LEADER), 0, 0, 1_000, List.of()));
        assertThat(isVoteGranted()).isFalse();
    }

    private Ready receive(int peer, long correlation, RaftMessage message) {
        return follower.step(new RaftInput.Received(new Envelope(peer, correlation, message)), 0);
    }

    /** Asks the follower whether it would vote for node 3. */
    private boolean isVoteGranted() {
        RaftMessage.Vote vote = new RaftMessage.Vote(1, key(OTHER), LogView.EMPTY.end(), true);
        return receive(OTHER, 9, vote).messages().stream()
                .map(Envelope::message)
                .anyMatch(answer -> answer instanceof RaftMessage.VoteAnswer given && given.isGranted());
    }

    @Test
    void aFollowerStandsForElectionSoonAfterItsLeaderHasEnded() {
        Ready ready = follower.step(new RaftInput.Ended(LEADER), 0);

        assertThat(ready.deadlineMs()).isLessThanOrEqualTo(RaftTimeouts.DEFAULTS.electionMs() / 10);
        follower.step(new RaftInput.Tick(), ready.deadlineMs());
        assertThat(follower.role().kind()).isEqualTo(Role.Kind.PROSPECTIVE);
    }

    @Test
    void aFollowerGrantsPreVotesAfterItsLeaderHasEnded() {
        follower.step(new RaftInput.Ended(LEADER), 0);

        assertThat(isVoteGranted()).isTrue();
    }

    @Test
    void theEndOfAnotherFollowerChangesNothing() {
        follower.step(new RaftInput.Ended(OTHER), 0);

        assertThat(isVoteGranted()).isFalse();
    }

    /** Node 3 does not know yet that the leader has ended, so it refuses to vote for node 2. */
    @Test
    void aRefusedCandidateStandsAgainSoon() {
        long standsMs = follower.step(new RaftInput.Ended(LEADER), 0).deadlineMs();
        Ready asking = follower.step(new RaftInput.Tick(), standsMs);
        for (Envelope request : asking.messages()) {
            follower.step(
                    request.peer() == LEADER
                            ? new RaftInput.Failed(LEADER, request.correlation())
                            : new RaftInput.Received(new Envelope(
                                    OTHER,
                                    request.correlation(),
                                    new RaftMessage.VoteAnswer(1, OptionalInt.of(LEADER), false))),
                    standsMs);
        }
        assertThat(follower.role().kind()).isEqualTo(Role.Kind.FOLLOWER);

        long againMs = standsMs + RaftTimeouts.DEFAULTS.electionMs() / 2;
        follower.step(new RaftInput.Tick(), againMs);

        assertThat(follower.role().kind()).isEqualTo(Role.Kind.PROSPECTIVE);
    }

    /** The leader is silent, but keeps its port. Node 3 has timed out too, and has voted for itself. */
    @Test
    void aSplitVoteDoesNotWaitForASilentLeader() {
        long lostMs = RaftTimeouts.DEFAULTS.fetchMs();
        Ready preVotes = follower.step(new RaftInput.Tick(), lostMs);
        Ready votes = follower.step(answerOfOther(preVotes, 1, true), lostMs);
        follower.step(answerOfOther(votes, 2, false), lostMs);
        assertThat(follower.role().kind()).isEqualTo(Role.Kind.CANDIDATE);

        follower.step(new RaftInput.Tick(), lostMs + RaftTimeouts.DEFAULTS.electionMs() / 5);

        assertThat(follower.role().kind()).isEqualTo(Role.Kind.PROSPECTIVE);
    }

    private static RaftInput answerOfOther(Ready asking, int epoch, boolean isGranted) {
        Envelope request = asking.messages().stream()
                .filter(sent -> sent.peer() == OTHER)
                .findFirst()
                .orElseThrow();
        return new RaftInput.Received(new Envelope(
                OTHER, request.correlation(), new RaftMessage.VoteAnswer(epoch, OptionalInt.empty(), isGranted)));
    }

    /** Node 4 has no vote. It asks a node that has not noticed the end of the leader yet. */
    @Test
    void anObserverDoesNotReturnToAnEndedLeader() {
        RaftCore observer = member(4);
        Ready asking = observer.step(new RaftInput.Start(), 0);
        observer.step(refused(asking, 1, LEADER), 0);
        assertThat(observer.role()).isInstanceOf(Role.Follower.class);

        long lostMs = observer.step(new RaftInput.Ended(LEADER), 1_000).deadlineMs();
        asking = observer.step(new RaftInput.Tick(), lostMs);
        long againMs = observer.step(refused(asking, 1, LEADER), lostMs).deadlineMs();
        assertThat(observer.role()).isInstanceOf(Role.Unattached.class);

        asking = observer.step(new RaftInput.Tick(), againMs);
        observer.step(refused(asking, 2, OTHER), againMs);
        assertThat(observer.leaderId()).hasValue(OTHER);
    }

    @Test
    void anObserverDoesNotReturnToASilentLeader() {
        RaftCore observer = member(4);
        Ready fetching = observer.step(refused(observer.step(new RaftInput.Start(), 0), 1, LEADER), 0);
        RaftMessage records = new RaftMessage.Records(1, OptionalInt.of(LEADER), 0, 0, 1_000, List.of());
        observer.step(
                new RaftInput.Received(
                        new Envelope(LEADER, fetching.messages().get(0).correlation(), records)),
                0);

        long lostMs = RaftTimeouts.DEFAULTS.fetchMs();
        observer.step(refused(observer.step(new RaftInput.Tick(), lostMs), 1, LEADER), lostMs);

        assertThat(observer.role()).isInstanceOf(Role.Unattached.class);
    }

    /** The answer of a node that does not lead, and names the leader that it knows. */
    private static RaftInput refused(Ready asking, int epoch, int leader) {
        Envelope fetch = asking.messages().get(0);
        assertThat(fetch.peer()).isEqualTo(Envelope.ANY_NODE);
        return new RaftInput.Received(new Envelope(
                Envelope.ANY_NODE, fetch.correlation(), new RaftMessage.FetchRefused(epoch, OptionalInt.of(leader))));
    }
}
