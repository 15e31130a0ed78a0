package io.ottla.broker.node.simulation;

import io.ottla.testkit.Guarantee;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An election that Ottla chooses loses no record with acks=1, and doubles none of a producer without idempotence. */
@Tag("full")
class ChosenElectionsTest {
    @ParameterizedTest
    @EnumSource
    @Guarantee("planned-elections")
    void eachAcknowledgedRecordIsStoredOnce(ChosenElections.Move move) {
        inCluster((_, elections) -> {
            elections.make(move);
            elections.make(move);
        });
    }

    @Test
    void anElectionWaitsForFollowersThatAreSecondsBehind() {
        inCluster((_, elections) -> {
            elections.overloadFollowers(6_000);
            elections.make(ChosenElections.Move.PREFERRED_LEADER, ChosenElections.OVERLOAD_MS);
        });
    }

    @Test
    void damageOnAllReplicasCostsNoNewRecord() {
        inCluster((cluster, elections) -> {
            cluster.running().forEach(elections::spoil);
            elections.writeFor(15_000);
            elections.check("damage on all replicas");
        });
    }

    private static void inCluster(BiConsumer<SimulatedCluster, ChosenElections> test) {
        ClusterPlan plan = new ClusterPlan(Pace.USUAL, 3, 2, Set.of());
        try (SimulatedCluster cluster = new SimulatedCluster(plan, new SplittableRandom(1))) {
            cluster.start();
            test.accept(cluster, new ChosenElections(cluster));
        }
    }
}
