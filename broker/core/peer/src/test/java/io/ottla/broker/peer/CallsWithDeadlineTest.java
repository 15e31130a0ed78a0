package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The connections of these tests never end a call by themselves. */
class CallsWithDeadlineTest {
    private static final int TIMEOUT_MS = 2_500;

    private final Loop loop = new Loop();
    private final PeerCalls peers = loop.connections(PeerSettings.defaults("test"), new Random(1));
    private final List<Outcome<DescribeClusterResponse>> outcomes = new ArrayList<>();

    private void call() {
        peers.call(
                new PeerAddress("other", 1),
                new PeerCall<>(
                        ApiKey.DESCRIBE_CLUSTER,
                        ApiKey.DESCRIBE_CLUSTER.versions(),
                        version -> new DescribeClusterRequest(),
                        DescribeClusterResponse::read,
                        TIMEOUT_MS),
                outcomes::add);
    }

    @Test
    void aForgottenCallTimesOutOnceAndNotEarly() {
        call();
        while (outcomes.isEmpty()) {
            loop.runNextTimer();
        }
        assertThat(loop.steadyMs()).isBetween(TIMEOUT_MS + 1_000L, TIMEOUT_MS + 3_000L);

        loop.breakConnections();

        assertThat(outcomes).containsExactly(new Outcome.TimedOut<>());
    }

    @Test
    void callsShareOneTimerWhichEndsWithThem() {
        call();
        call();
        assertThat(loop.timerCount()).isOne();

        loop.breakConnections();
        loop.runNextTimer();

        assertThat(outcomes).hasSize(2).allMatch(Outcome.Disconnected.class::isInstance);
        assertThat(loop.timerCount()).isZero();
    }

    private static final class Loop extends TimerLoop implements PeerCalls {
        private final List<Runnable> breaks = new ArrayList<>();

        void breakConnections() {
            breaks.forEach(Runnable::run);
        }

        @Override
        public PeerCalls open(PeerSettings settings, RandomGenerator random) {
            return this;
        }

        @Override
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            breaks.add(() -> then.accept(new Outcome.Disconnected<>("broken")));
        }

        @Override
        public void lookAgain(PeerAddress node) {}

        @Override
        public void close() {}
    }
}
