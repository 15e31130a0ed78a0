package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.balance.Goal;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ottla balance} and {@code ottla drain} meet faults, and other operators. */
@Tag("full")
class DisturbedBalanceTest {
    private static final Goal EVEN = new Goal.Even();
    private static final long STUCK = 1;
    private static final long SLOW = 2_000;
    private static final long FAST = 1_000_000;

    /** Brokers 1 and 4 share a rack. */
    @AutoClose
    private final GrownCluster grown = new GrownCluster(4, id -> "broker.rack=r" + id % 3);

    private final SimulatedCluster cluster = grown.cluster;

    private void killInMidStep() {
        SimulatedCommand killed = grown.run(EVEN, STUCK);
        grown.awaitMoves();
        killed.kill();
    }

    @Test
    void aStepSurvivesARestartOfTheActiveController() {
        SimulatedCommand command = grown.run(EVEN, SLOW);
        grown.awaitMoves();
        int active = cluster.operator().activeController().orElseThrow().id;
        grown.kill(active);
        grown.start(active);
        assertThat(command.result()).isEqualTo("Done.");
        assertThat(grown.replicas()).containsExactly(2, 4, 4, 2);
    }

    @Test
    void aBrokerThatDiedInMidCopyCanBeDrained() {
        killInMidStep();
        grown.kill(4);
        assertThat(grown.run(new Goal.Drain(4), FAST).result()).startsWith("Broker 4 has no replicas");
        assertThat(grown.replicas()).containsExactly(4, 4, 4, 0);
    }

    @Test
    void aDeadBrokerKeepsItsRackUntilItIsUnregistered() {
        grown.kill(2);
        assertThat(grown.run(new Goal.Drain(2)).result()).contains("first add a broker to rack r2", "--fewer-racks");
        cluster.operator().unregister(2);
        cluster.run(200);
        assertThat(grown.run(new Goal.Drain(2)).result()).startsWith("Broker 2 has no replicas");
    }

    @Test
    void theRateOfABrokerThatWasDownIsRemovedByTheNextCommand() {
        SimulatedCommand command = grown.run(EVEN, SLOW);
        grown.awaitMoves();
        grown.kill(2);
        assertThat(command.result()).isEqualTo("Done.");
        grown.start(2);
        assertThat(grown.run(EVEN, FAST).result()).isIn("Done.", "Nothing to do.");
        assertThat(grown.throttled()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedTopicLeavesNoThrottle(boolean isKilled) {
        SimulatedCommand command = grown.run(EVEN, STUCK);
        grown.awaitMoves();
        cluster.operator().deleteTopic(ClusterClients.PLAIN);
        if (isKilled) {
            command.kill();
            cluster.run(200);
            command = grown.run(EVEN, FAST);
        }
        assertThat(command.result()).isIn("Done.", "Nothing to do.");
        assertThat(grown.throttled()).isEmpty();
    }

    @Test
    void refusedMovesLeaveNoThrottle() {
        assertThat(grown.run(EVEN, FAST)
                        .withoutRightTo(ApiKey.ALTER_PARTITION_REASSIGNMENTS)
                        .result())
                .isEqualTo("no right");
        assertThat(grown.throttled()).isEmpty();
    }

    @Test
    void aSecondCommandLeavesTheThrottleOfTheFirst() {
        SimulatedCommand first = grown.run(EVEN, SLOW / 4);
        grown.awaitMoves();
        SimulatedCommand second = grown.run(EVEN);
        cluster.run(2_000);
        assertThat(grown.throttled()).contains(ClusterClients.PLAIN, "4");
        assertThat(first.result()).isEqualTo("Done.");
        assertThat(second.result()).isEqualTo("Nothing to do.");
    }

    @Test
    void aSecondCommandLeavesAThrottleWhoseMovesAreAboutToBegin() {
        grown.run(EVEN, STUCK).stallBefore(ApiKey.ALTER_PARTITION_REASSIGNMENTS, 1_000);
        grown.run(new Goal.Raise(List.of(), 3));

        cluster.run(6_000);

        assertThat(grown.moving()).isNotEmpty();
        assertThat(grown.throttled()).contains(ClusterClients.PLAIN, "4");
    }

    @Test
    void aRateThatAnotherCommandHasRemovedIsSetAgain() {
        grown.run(EVEN, STUCK);
        grown.awaitMoves();
        grown.deleteRatesOf(4);

        cluster.run(1_500);

        assertThat(grown.throttled()).contains("4");
    }

    @Test
    void awaitedMovesMayBeCancelled() {
        killInMidStep();
        SimulatedCommand command = grown.run(new Goal.Raise(List.of(), 3), STUCK);
        cluster.run(1_000);
        grown.moving().forEach(cluster.operator()::cancelMove);
        assertThat(command.result()).isEqualTo("Nothing to do.");
    }

    @Test
    void onlyABrokerWithAnOpenFolderGetsReplicas() {
        grown.configure(4, "cordoned.log.dirs", "*");
        assertThat(grown.run(new Goal.Drain(1)).result()).startsWith("too few brokers");
        grown.configure(
                4, "cordoned.log.dirs", cluster.plan().logDirs().getFirst().toString());
        assertThat(grown.run(new Goal.Drain(1)).result()).startsWith("Broker 1 has no replicas");
    }

    @Test
    void aRackIsDrainedOnlyIfFewerRacksAreAccepted() {
        assertThat(grown.run(new Goal.Drain(List.of(), List.of("r7"), false)).result())
                .contains("[r0, r1, r2]");
        assertThat(grown.run(new Goal.Drain(List.of(), List.of("r2"), false)).result())
                .contains("--fewer-racks");

        assertThat(grown.run(new Goal.Drain(List.of(), List.of("r2"), true)).result())
                .contains("it stays empty");
        assertThat(grown.replicas()).containsExactly(4, 0, 4, 4);
    }

    @Test
    void stuckCopiesHoldUpNoOthers() {
        cluster.operator().createTopic("wide", 24, 3, Map.of());
        cluster.operator()
                .configure(ConfigResource.topic(ClusterClients.PLAIN), "follower.replication.throttled.replicas", "*");
        grown.configure(4, "follower.replication.throttled.rate", "1");
        cluster.grow();

        SimulatedCommand drain = grown.run(new Goal.Drain(1, 5));

        grown.await("only the stuck copies are left", () -> grown.replicas().getFirst() == 4);
        assertThat(drain.isOver()).isFalse();
        assertThat(grown.replicas().getLast()).isZero();
    }

    @Test
    void theThrottleListsOnlyTheCopiesUnderWay() {
        cluster.operator().createTopic("wide", 48, 3, Map.of());
        cluster.run(500);
        SimulatedCommand drain = grown.run(new Goal.Drain(1), FAST);

        grown.await("the drain ends", () -> {
            var settings = cluster.metadata().image().configs().ofTopic("wide");
            assertThat(settings.getOrDefault("follower.replication.throttled.replicas", "")
                            .split(",", -1))
                    .hasSizeLessThanOrEqualTo(10);
            return drain.isOver();
        });

        assertThat(drain.result()).startsWith("Broker 1 has no replicas");
        assertThat(grown.throttled()).isEmpty();
    }

    @Test
    void aRefusalInMidPlanLetsTheCopiesEndAndLeavesNoThrottle() {
        cluster.operator().createTopic("wide", 48, 3, Map.of());
        cluster.run(500);
        SimulatedCommand drain = grown.run(new Goal.Drain(1), SLOW);
        grown.awaitMoves();

        drain.withoutRightTo(ApiKey.ALTER_PARTITION_REASSIGNMENTS);

        assertThat(drain.result()).isEqualTo("no right");
        assertThat(grown.moving()).isEmpty();
        assertThat(grown.throttled()).isEmpty();
    }
}
