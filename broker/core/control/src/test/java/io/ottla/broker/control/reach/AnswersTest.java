package io.ottla.broker.control.reach;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.control.reach.Answers.Delivery;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two shards fetch from broker 2. The fetch of one has been open for a round. */
class AnswersTest {
    private static final PeerAddress LEADER = new PeerAddress("cluster", 2, "host", 1);

    private final Answers answers = new Answers();
    private final Shard stuck = new Shard();
    private final Shard idle = new Shard();

    private final class Shard implements PeerCalls {
        private final PeerCalls noted = answers.noting(this);
        private Consumer<Boolean> open;

        void fetch() {
            noted.call(LEADER, null, outcome -> {});
        }

        void fetchAnswered() {
            fetch();
            open.accept(true);
        }

        @Override
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            open = isAnswered -> then.accept(isAnswered ? new Outcome.Answered<>(null, 0) : new Outcome.TimedOut<>());
        }

        @Override
        public void lookAgain(PeerAddress node) {}

        @Override
        public void close() {}
    }

    @BeforeEach
    void stall() {
        stuck.fetch();
        answers.take(2);
    }

    @Test
    void otherAnswersCountOnlyAfterThatOfTheStalledFetch() {
        idle.fetchAnswered();
        answers.heard(2);
        assertThat(answers.take(2)).isEqualTo(Delivery.STALLED);

        stuck.open.accept(true);
        assertThat(answers.take(2)).isEqualTo(Delivery.ENOUGH);
        assertThat(answers.take(2)).isEqualTo(Delivery.NOTHING);
    }

    @Test
    void aLargeProbeClearsABusyLeader() {
        answers.proven(2);

        assertThat(answers.take(2)).isEqualTo(Delivery.ENOUGH);
        assertThat(answers.take(2)).isEqualTo(Delivery.STALLED);
    }

    @Test
    void aFetchThatHasTimedOutCountsUntilALargeProbeIsAnswered() {
        stuck.open.accept(false);
        idle.fetchAnswered();
        assertThat(answers.take(2)).isEqualTo(Delivery.STALLED);

        answers.proven(2);
        answers.take(2);
        idle.fetchAnswered();
        assertThat(answers.take(2)).isEqualTo(Delivery.ENOUGH);
    }
}
