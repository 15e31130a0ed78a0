package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same batch is damaged on all replicas. No client reads it, so only the scrub finds it. */
@Tag("long")
class DamageEverywhereTest {
    private static final int PATIENCE_S = 900;

    @Test
    @Seeded(4)
    void allReplicasBecomeSoundOnceTheLossIsAccepted(Seeds seeds) {
        seeds.forEach(DamageEverywhereTest::run);
    }

    private static void run(long seed) {
        try (SimulatedCluster cluster =
                new SimulatedCluster(new ClusterPlan(Pace.USUAL, 3, 2, Set.of()), new SplittableRandom(seed))) {
            cluster.found();
            cluster.run(5_000);
            cluster.network().advance(2_000);
            PartitionId id = cluster.metadata().partitions().getFirst();
            List<Partition> replicas =
                    cluster.running().stream().map(node -> node.partition(id)).toList();
            PartitionLog any = replicas.getFirst().log();
            long endOffset = any.logEndOffset();
            cluster.excuses().allow(Excuse.LAST_COPY_DAMAGED);
            for (SimulatedHost host : cluster.hosts()) {
                cluster.checks().of(id).orElseThrow().spoil(host);
                Path first = host.files().segmentsIn(any.folder()).getFirst();
                cluster.checks()
                        .harm(host, "a flipped bit", () -> host.files().flipBit(first, 8L * RecordBatch.HEADER_SIZE));
            }
            cluster.network().advance(120_000);
            assertThat(replicas)
                    .allMatch(one -> one.log().health().isDamaged() && one.log().logEndOffset() == endOffset);

            cluster.operator().configure(id.topic(), "unclean.leader.election.enable", "true");
            Predicate<Partition> isSound =
                    one -> !one.log().health().isDamaged() && one.leadership().inSync();
            for (int second = 0; second < PATIENCE_S && !replicas.stream().allMatch(isSound); second++) {
                cluster.network().advance(1_000);
            }
            assertThat(replicas).allMatch(isSound).allMatch(one -> one.log().logEndOffset() == endOffset);
        }
    }
}
