package io.ottla.broker.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the guarantees of transactions under faults, on a whole broker. {@link TransactionSimulationTest} lists the
 * guarantees. This test is slower, so it runs only a tenth as many seeds. The versions are levels of the feature
 * {@code transaction.version}.
 */
class BrokerSimulationTest {
    private static final int STEPS = 1_000;

    @ParameterizedTest(name = "clients of version {1} on a cluster of version {0}")
    @CsvSource({"2, 2", "2, 0", "0, 0"})
    @Seeded(50)
    void everyTransactionIsAppliedOnceOrNotAtAll(int clusterVersion, int clientVersion, Seeds seeds) {
        Map<Anomaly, Integer> met = new EnumMap<>(Anomaly.class);
        long committed = seeds.sum(seed -> run(seed, clusterVersion, clientVersion, met));
        assertThat(committed).as("committed transactions").isGreaterThan(seeds.count());
        if (seeds.areMany()) {
            assertThat(met)
                    .as("anomalies that occurred")
                    .containsKeys(Anomaly.LATE_PRODUCE, Anomaly.ZOMBIE_END, Anomaly.ADD_DURING_COMPLETION);
        }
    }

    /** Runs one seed, and returns the number of transactions committed during the faults. */
    private static long run(long seed, int clusterVersion, int clientVersion, Map<Anomaly, Integer> met) {
        BrokerSimulation simulation = new BrokerSimulation(seed, clusterVersion, clientVersion);
        for (int step = 0; step < STEPS; step++) {
            simulation.step();
        }
        simulation.met().forEach((anomaly, times) -> met.merge(anomaly, times, Integer::sum));
        long committed = simulation.committed();
        simulation.quieten();
        return committed;
    }
}
