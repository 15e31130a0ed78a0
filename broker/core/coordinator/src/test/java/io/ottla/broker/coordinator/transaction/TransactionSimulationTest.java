package io.ottla.broker.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the guarantees of transactions under faults. In a {@link TransactionSimulation}, two clients compete for each
 * of two transactional ids. In each transaction, a client reads records, writes one result for each, and commits its
 * new offset. Consumers read the committed results. Messages may be late, lost or doubled, and may overtake each other.
 * Clients, partitions and the coordinator restart at any time. The coordinator is the real one. A partition is only a
 * list of records, but it has the real {@code ProducerStateTable}.
 *
 * <p>The test fails if it finds one of these errors:
 * <ul>
 * <li>Aborted reads (G1a) and reads before the commit: {@link SimulatedReader} checks that consumers get only records
 *     of committed transactions. {@link TransactionHistory} checks that a transaction has the same outcome on all
 *     partitions, and that the client was told no other outcome.
 * <li>Circular information flow (G1c): {@link TransactionHistory} checks that each committed transaction began at the
 *     offset that the committed transaction before it wrote.
 * <li>Lost, unseen and duplicate writes: {@link TransactionHistory} checks that each record has exactly one committed
 *     result in the end.
 * <li>Skipped or repeated polls and inconsistent offsets: {@link SimulatedReader} checks that records stay at their
 *     offsets and are read in order.
 * <li>Records out of order: {@link SimulatedReader} checks that the records of one transaction on one partition keep
 *     their order.
 * <li>Stuck consumers: the last stable offset never decreases, and reaches the end of the log when all transactions
 *     have ended.
 * </ul>
 *
 * <p>Write cycles (G0) are allowed, since Kafka's transactions may interleave.
 */
@Guarantee("atomic-transactions")
class TransactionSimulationTest {
    private static final int STEPS = 2_000;

    @ParameterizedTest(name = "clients of version {1} on a cluster of version {0}")
    @CsvSource({"2, 2", "2, 0", "0, 0"})
    @Seeded(500)
    void everyTransactionIsAppliedOnceOrNotAtAll(int clusterVersion, int clientVersion, Seeds seeds) {
        Map<Anomaly, Integer> met = new EnumMap<>(Anomaly.class);
        long committed = seeds.sum(seed -> {
            Run run = run(seed, clusterVersion, clientVersion);
            run.met().forEach((anomaly, times) -> met.merge(anomaly, times, Integer::sum));
            return run.committed();
        });
        assertThat(committed).as("committed transactions").isGreaterThan(seeds.count());
        if (seeds.areMany()) {
            assertThat(met)
                    .as("anomalies that occurred")
                    .containsKeys(Anomaly.LATE_PRODUCE, Anomaly.ZOMBIE_END, Anomaly.ADD_DURING_COMPLETION);
            // For clients of version 0, the simulation delivers all markers in order, so none is late.
            assertThat(met.containsKey(Anomaly.LATE_MARKER) || clientVersion == 0)
                    .as("a late marker")
                    .isTrue();
        }
    }

    /**
     * The result of one seed.
     *
     * @param committed the number of transactions committed during the faults
     * @param met how often each anomaly has occurred
     */
    private record Run(long committed, Map<Anomaly, Integer> met) {}

    private static Run run(long seed, int clusterVersion, int clientVersion) {
        TransactionSimulation simulation = new TransactionSimulation(seed, clusterVersion, clientVersion);
        for (int step = 0; step < STEPS; step++) {
            simulation.step();
        }
        Run run = new Run(simulation.committed(), simulation.met());
        simulation.quieten();
        return run;
    }
}
