package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three nodes start with the same clock, as on one machine. It is a year ahead of their last run. */
@Tag("full")
class SharedClockTest {
    private static final List<Integer> ALL = ScriptedPartition.ALL;
    private static final String SETTINGS = """
            log.retention.check.interval.ms=500
            ottla.clock.hold.ms=40000
            """;

    private final SimulatedCluster cluster = new SimulatedCluster(
            new ClusterPlan(Pace.USUAL, 3, 2, Set.of(), node -> SETTINGS), new SplittableRandom(1));
    private final ScriptedPartition partition = new ScriptedPartition(cluster);

    @AfterEach
    void close() {
        cluster.close();
    }

    private void writeAndStartWithClocks(long... aheadMs) {
        cluster.start();
        partition.create(ALL);
        partition.fill(1);
        cluster.run(2_000);
        cluster.hosts().forEach(SimulatedHost::kill);
        ALL.forEach(node -> cluster.host(node).clock.setOffBy(aheadMs[node - 1]));
        cluster.hosts().forEach(SimulatedHost::start);
        ALL.forEach(partition::start);
        cluster.run(15_000);
    }

    private void assertLogsStartAt(long offset) {
        assertThat(ALL).map(node -> partition.log(node).logStartOffset()).containsOnly(offset);
    }

    private List<Integer> doubting() {
        return ALL.stream()
                .filter(node -> partition.node(node).shows("clock_doubted"))
                .toList();
    }

    @Test
    @Guarantee("wrong-clock")
    void nothingExpiresBeforeTheClockIsCorrected() {
        writeAndStartWithClocks(HostClock.YEAR_MS, HostClock.YEAR_MS, HostClock.YEAR_MS);
        assertLogsStartAt(0);
        assertThat(doubting()).isEqualTo(ALL);

        cluster.hosts().forEach(host -> host.clock.setOffBy(0));
        cluster.run(5_000);

        assertLogsStartAt(0);
        assertThat(doubting()).isEmpty();
    }

    @Test
    void retentionGoesOnAfterTheHold() {
        writeAndStartWithClocks(HostClock.YEAR_MS, HostClock.YEAR_MS, HostClock.YEAR_MS);

        cluster.run(45_000);

        assertLogsStartAt(1);
        assertThat(doubting()).isEmpty();
    }

    @Test
    void theMajorityStillCorrectsAClockOfItsOwn() {
        writeAndStartWithClocks(HostClock.YEAR_MS / 4, HostClock.YEAR_MS / 4, HostClock.YEAR_MS);

        assertLogsStartAt(0);
        assertThat(doubting()).containsExactly(3);
    }
}
