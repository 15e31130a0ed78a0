package io.ottla.broker.control.reach;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.Refusal;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.shard.Timers;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ApiVersionsRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** A broker watches the brokers 2 to 4, and its warnings tell an overload from a fault of the network. */
class OverloadTest {
    private static final int TIMEOUT_ROUNDS = 5;
    private static final Outcome<Object> ANSWERED = new Outcome.Answered<>(null, 0);
    private static final Outcome<Object> TIMED_OUT = new Outcome.TimedOut<>();

    @AutoClose
    private final LogLines log = new LogLines(ReachWatch.class.getName());

    private final Machine machine = new Machine();
    private final ReachWatch watch = new ReachWatch(
            () -> Stream.of(2, 3, 4).map(OverloadTest::registration).toList(),
            Set::of,
            id -> Optional.of(new PeerAddress("cluster", id, "host", id)),
            new Answers(),
            machine,
            5_000);

    private record Ending(Outcome<Object> outcome, int rounds) {}

    private static final class Machine implements PeerCalls, ShardTurn {
        final Map<Integer, List<Runnable>> due = new HashMap<>();
        Ending small = new Ending(ANSWERED, 0);
        Ending large = small;
        int round;
        long pausedMs;

        @Override
        @SuppressWarnings("unchecked")
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            var request = (ApiVersionsRequest) call.body().apply(0);
            Ending ending = request.unknownTaggedFields().isEmpty() ? small : large;
            due.computeIfAbsent(round + ending.rounds(), any -> new ArrayList<>())
                    .add(() -> then.accept((Outcome<R>) ending.outcome()));
        }

        @Override
        public void lookAgain(PeerAddress node) {}

        @Override
        public void close() {}

        @Override
        public long nowMs() {
            return 0;
        }

        @Override
        public long expiryMs() {
            return 0;
        }

        @Override
        public long steadyMs() {
            return 0;
        }

        @Override
        public long exactSteadyMs() {
            return 0;
        }

        @Override
        public long pausedMs() {
            return pausedMs;
        }

        @Override
        public Timers timers() {
            return (deadlineMs, task) -> null;
        }

        @Override
        public void atEndOfBurst(EndOfBurst participant) {}
    }

    private static BrokerRegistration registration(int id) {
        return new BrokerRegistration(
                id,
                1,
                new Uuid(1, id),
                TreePMap.empty(),
                TreePMap.empty(),
                Optional.empty(),
                false,
                false,
                false,
                List.of(),
                Optional.empty());
    }

    private static Outcome<Object> refused(Refusal.Cause cause) {
        return new Outcome.Refused<>(new Refusal(cause, "", 0));
    }

    private void run(int rounds, long pauseMs) {
        for (int left = rounds; left > 0; left--) {
            machine.round++;
            machine.pausedMs += pauseMs;
            watch.check(machine, reach -> {});
            while (machine.due.containsKey(machine.round)) {
                machine.due.remove(machine.round).forEach(Runnable::run);
            }
        }
    }

    @Test
    void anOverloadedBrokerWarnsOnceAndOfItselfUntilItHasTime() {
        for (int bout = 0; bout < 3; bout++) {
            machine.small = new Ending(TIMED_OUT, TIMEOUT_ROUNDS);
            run(20, 200);
            assertThat(watch.unreached()).containsExactly(2, 3, 4);
            machine.small = new Ending(ANSWERED, 0);
            run(10, 200);
        }
        run(100, 0);

        assertThat(watch.unreached()).isEmpty();
        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("[2, 3, 4]", "This broker is overloaded")
                .doesNotContain("firewall");
    }

    @Test
    void aBrokerThatAcceptsConnectionsAndAnswersLateIsBehindNoFirewall() {
        machine.small = new Ending(refused(Refusal.Cause.NO_GREETING), TIMEOUT_ROUNDS);
        run(40, 0);

        assertThat(log.lines()).singleElement().asString().contains("probably an overload");
    }

    @Test
    void aLargeProbeThatTimesOutAfterALateSmallOneShowsNoWrongMtu() {
        machine.small = new Ending(ANSWERED, 3);
        machine.large = new Ending(TIMED_OUT, TIMEOUT_ROUNDS);
        run(100, 0);

        assertThat(watch.unreached()).isNotEmpty();
        assertThat(log.lines()).singleElement().asString().contains("overload").doesNotContain("MTU");
    }

    @Test
    void aWrongMtuIsNamedEvenOnAnOverloadedMachine() {
        machine.large = new Ending(TIMED_OUT, TIMEOUT_ROUNDS);
        run(100, 200);

        assertThat(log.warnings()).filteredOn(line -> line.contains("MTU")).hasSize(3);
    }

    @Test
    void aBlockedPortIsNamedEvenOnAnOverloadedMachine() {
        machine.small = new Ending(refused(Refusal.Cause.UNREACHABLE), TIMEOUT_ROUNDS);
        run(60, 200);
        assertThat(log.warnings()).filteredOn(line -> line.contains("firewall")).hasSize(3);

        machine.small = new Ending(ANSWERED, 0);
        run(10, 0);
        assertThat(log.lines()).contains("This broker reaches broker 2 again");
    }

    @Test
    void silencesOfSomeSecondsAreNotBlamedOnTheNetwork() {
        for (int bout = 0; bout < 5; bout++) {
            machine.small = new Ending(TIMED_OUT, TIMEOUT_ROUNDS);
            run(20, 0);
            assertThat(watch.unreached()).containsExactly(2, 3, 4);
            machine.small = new Ending(ANSWERED, 0);
            run(10, 0);
        }

        assertThat(log.lines()).isEmpty();
    }

    @Test
    void onePauseIsNoOverload() {
        run(5, 0);
        run(1, 3_000);
        machine.small = new Ending(TIMED_OUT, TIMEOUT_ROUNDS);
        run(40, 0);

        assertThat(log.lines()).hasSize(3).allMatch(line -> line.contains("firewall"));
    }
}
