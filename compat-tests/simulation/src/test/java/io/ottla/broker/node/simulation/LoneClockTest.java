package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A single node starts with a clock that is a year ahead. */
@Tag("full")
class LoneClockTest {
    private static final long PRODUCER = 7;
    private static final String SETTINGS = """
            log.retention.check.interval.ms=500
            producer.id.expiration.check.interval.ms=500
            """;

    private SimulatedCluster cluster;
    private ScriptedPartition partition;

    @AfterEach
    void close() {
        cluster.close();
    }

    private void writeAndStartAYearLater(String more) {
        cluster = new SimulatedCluster(
                new ClusterPlan(Pace.USUAL, 1, 1, Set.of(), node -> SETTINGS + more), new SplittableRandom(1));
        cluster.start();
        partition = new ScriptedPartition(cluster);
        partition.create(List.of(1));
        partition.append(partition.batch("key").producer(PRODUCER, (short) 0, 0));
        partition.restart(1, () -> cluster.host(1).clock.setOffBy(HostClock.YEAR_MS));
        cluster.run(5_000);
    }

    private void assertAllIsKept() {
        assertThat(partition.log(1).logStartOffset()).isZero();
        assertThat(partition.log(1).producers().producer(PRODUCER)).isPresent();
    }

    @Test
    @Guarantee("wrong-clock")
    void nothingExpiresEvenAfterAnotherStart() {
        writeAndStartAYearLater("");
        assertAllIsKept();
        assertThat(partition.node(1).conditions()).anyMatch(line -> line.contains("365 days ahead of the time"));

        cluster.host(1).losePower();
        partition.start(1);
        cluster.run(5_000);
        assertAllIsKept();

        partition.restart(1, () -> cluster.host(1).clock.setOffBy(0));
        cluster.run(5_000);
        assertAllIsKept();
        assertThat(partition.node(1).shows("clock_doubted")).isFalse();
    }

    @Test
    void retentionGoesOnAfterTheHold() {
        writeAndStartAYearLater("ottla.clock.hold.ms=20000");
        assertAllIsKept();

        cluster.run(20_000);

        assertThat(partition.log(1).logStartOffset()).isEqualTo(1);
        assertThat(partition.node(1).shows("clock_doubted")).isFalse();
    }
}
