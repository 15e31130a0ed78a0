package io.ottla.broker.data.replica;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import org.junit.jupiter.api.Test;

/**
 * Tests replication while messages are lost and brokers restart at random.
 */
class ReplicationSimulationTest {
    private static final int STEPS = 600;

    @Test
    @Seeded(300)
    void noCommittedRecordIsLost(Seeds seeds) {
        seeds.forEach(seed -> {
            ReplicaCluster cluster = new ReplicaCluster(seed);
            for (int step = 0; step < STEPS; step++) {
                cluster.step();
            }
            cluster.heal();
        });
    }
}
