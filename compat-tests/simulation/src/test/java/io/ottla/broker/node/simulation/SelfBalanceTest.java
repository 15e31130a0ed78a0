package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.balance.Goal;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster with {@code ottla.balance.bytes.per.second} gets a fourth broker. */
@Tag("full")
class SelfBalanceTest {
    /** Twice the calm that filling waits for. */
    private static final long LONG_MS = 15_000;

    @AutoClose
    private final GrownCluster grown =
            new GrownCluster(4, id -> "ottla.balance.bytes.per.second=1000\nbroker.heartbeat.interval.ms=500");

    private final SimulatedCluster cluster = grown.cluster;

    private void assertStaysEmpty() {
        cluster.run(LONG_MS);
        assertThat(grown.replicas().get(3)).isZero();
    }

    @Test
    void itIsFilledUnderAThrottleDespiteFailoversAndStaysDrained() {
        grown.awaitMoves();
        cluster.run(2_000);
        assertThat(grown.moving()).as("throttled moves").isNotEmpty();
        int active = cluster.operator().activeController().orElseThrow().id;
        grown.kill(active);
        grown.start(active);
        grown.kill(1);
        grown.await(
                "another broker removes the throttle", () -> grown.throttled().equals(List.of("1")));
        grown.start(1);
        GrownCluster.awaitSettled(cluster);
        assertThat(grown.replicas()).containsOnly(3);
        assertThat(cluster.metadata().image().topics().counts().ledBy(4)).isOne();
        assertThat(grown.throttled()).isEmpty();

        assertThat(grown.run(new Goal.Drain(4)).result()).startsWith("Broker 4 has no replicas");
        cluster.hosts().forEach(SimulatedHost::kill);
        cluster.hosts().forEach(SimulatedHost::start);
        cluster.run(LONG_MS);
        assertStaysEmpty();
    }

    @Test
    void aThrottleThatACommandHasRemovedIsSetAgain() {
        grown.awaitMoves();
        grown.deleteRatesOf(4);

        cluster.run(1_500);

        assertThat(grown.throttled()).contains("4");
    }

    @Test
    void aDrainEndsTheFilling() {
        grown.awaitMoves();
        assertThat(grown.run(new Goal.Drain(4)).result()).startsWith("Broker 4 has no replicas");
        assertStaysEmpty();
    }

    @Test
    void aBrokerThatIsDrainedBeforeItsFillingStaysEmpty() {
        assertThat(grown.run(new Goal.Drain(4)).result()).startsWith("Broker 4 has no replicas");

        assertStaysEmpty();
        assertThat(cluster.metadata().image().configs().ofCluster()).doesNotContainKey("ottla.balance.drained.4");
    }

    @Test
    void aDrainNeedsNoRightToChangeSettings() {
        SimulatedCommand drain = grown.run(new Goal.Drain(4)).withoutRightTo(ApiKey.INCREMENTAL_ALTER_CONFIGS);

        assertThat(drain.result()).startsWith("Broker 4 has no replicas");
    }

    @Test
    void aCordonedBrokerWaitsUntilItIsOpened() {
        grown.configure(4, "cordoned.log.dirs", "*");
        assertStaysEmpty();
        grown.configure(4, "cordoned.log.dirs", "");
        grown.awaitMoves();
    }

    @Test
    void aRollingRestartComesFirst() {
        for (int id : List.of(3, 2, 1)) {
            cluster.running(id).orElseThrow().stop();
            assertStaysEmpty();
            grown.start(id);
            cluster.run(4_000);
        }
        grown.awaitMoves();
    }

    @Test
    void anOperatorsMovesAndThrottleComeFirst() {
        cluster.operator().createTopic("own", List.of(1, 2));
        cluster.run(200);
        PartitionId own = cluster.metadata().partitions().getLast();
        for (int id : List.of(2, 3, 1, 2)) {
            cluster.operator().reassign(own, List.of(id, id % 3 + 1));
            cluster.run(4_000);
        }
        grown.configure(2, "leader.replication.throttled.rate", "7");
        assertStaysEmpty();
        assertThat(grown.throttled()).containsExactly("2");
    }
}
