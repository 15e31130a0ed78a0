package io.ottla.broker.control.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.control.link.RequestState.Step;
import io.ottla.broker.peer.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when a request to the active controller is sent, repeated and given up. */
class RequestStateTest {
    private static final long START_MS = 1_000_000;
    private static final int TIMEOUT_MS = 10_000;
    private static final Optional<ActiveNode> NONE = Optional.empty();
    private static final Optional<ActiveNode> FIRST = node(1, 5);
    private static final Optional<ActiveNode> SECOND = node(2, 6);

    private final RequestState state = new RequestState(TIMEOUT_MS, START_MS);

    private static Optional<ActiveNode> node(int id, int epoch) {
        return Optional.of(new ActiveNode(id, epoch, Optional.of(new PeerAddress("localhost", 9093 + id))));
    }

    private static Step.Send send(Optional<ActiveNode> to, int attempt, int timeoutMs) {
        return new Step.Send(to.orElseThrow(), attempt, timeoutMs);
    }

    @Test
    void aRequestWaitsForALeader() {
        assertThat(state.next(NONE, START_MS)).isEqualTo(new Step.Stay());
        assertThat(state.next(FIRST, START_MS + 400)).isEqualTo(send(FIRST, 1, TIMEOUT_MS - 400));
    }

    @Test
    void anUnansweredRequestIsSentAgainOnlyWhenAnotherNodeLeads() {
        state.next(FIRST, START_MS);
        assertThat(state.next(FIRST, START_MS + 3_000)).isEqualTo(new Step.Stay());
        assertThat(state.next(NONE, START_MS + 4_000)).isEqualTo(new Step.Stay());
        assertThat(state.next(SECOND, START_MS + 5_000)).isEqualTo(send(SECOND, 2, TIMEOUT_MS - 5_000));
    }

    @Test
    void theSameLeaderIsTriedAgainAfterPausesThatDoubleUpTo400Ms() {
        List<Long> sentAfterMs = new ArrayList<>();
        for (long nowMs = START_MS; nowMs < START_MS + 2_000; nowMs += 10) {
            if (state.next(FIRST, nowMs) instanceof Step.Send sent) {
                sentAfterMs.add(nowMs - START_MS);
                state.failed(sent.attempt(), nowMs);
            }
        }
        assertThat(sentAfterMs).containsExactly(0L, 50L, 150L, 350L, 750L, 1_150L, 1_550L, 1_950L);
    }

    @Test
    void aNewLeaderIsTriedDuringThePause() {
        state.next(FIRST, START_MS);
        state.failed(1, START_MS);
        assertThat(state.next(FIRST, START_MS + 1)).isEqualTo(new Step.Stay());
        assertThat(state.next(SECOND, START_MS + 1)).isEqualTo(send(SECOND, 2, TIMEOUT_MS - 1));
    }

    @Test
    void theFailureOfAnEarlierAttemptDoesNotCount() {
        state.next(FIRST, START_MS);
        state.next(SECOND, START_MS + 1_000);
        state.failed(1, START_MS + 1_001);
        assertThat(state.next(SECOND, START_MS + 5_000)).isEqualTo(new Step.Stay());
    }

    @Test
    void aRequestIsGivenUpWhenItsTimeIsOver() {
        state.next(FIRST, START_MS);
        assertThat(state.next(SECOND, START_MS + TIMEOUT_MS)).isEqualTo(new Step.GiveUp());
    }
}
