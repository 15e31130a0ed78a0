package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With {@code log.flush.interval.messages=1}, the kernels drop pages. The nodes restart without a remount and go on, and
 * then the power fails. Each replica must still have all committed records that it has counted as flushed.
 */
@Tag("full")
@Guarantee("failed-fsync")
class FailedSyncSimulationTest {
    private static final int PATIENCE_MS = 60_000;

    @Test
    @Seeded(20)
    void droppedPagesNeverCountAsFlushed(Seeds seeds) {
        seeds.forEach(seed -> {
            RandomGenerator random = new SplittableRandom(seed);
            try (SimulatedCluster cluster = found(random, random.nextBoolean())) {
                if (random.nextBoolean()) {
                    // No roll forces a segment before the journal does.
                    cluster.metadata()
                            .partitions()
                            .forEach(id ->
                                    cluster.operator().configure(id.topic(), "internal.segment.bytes", "1000000"));
                    write(cluster);
                }
                FailedSyncs faults = new FailedSyncs(cluster);
                for (int left = random.nextInt(1, 3); left > 0; left--) {
                    FailedSyncs.Kind kind = faults.anyKind();
                    Path folder = faults.anyFolder();
                    List<SimulatedHost> hosts =
                            random.nextBoolean() ? cluster.hosts() : List.of(cluster.anyOf(cluster.hosts()));
                    hosts.forEach(host -> faults.strike(host, kind, folder));
                    // The longer time lets the journal overwrite its entries.
                    cluster.run(random.nextInt(kind == FailedSyncs.Kind.UNTOLD ? 3_000 : 300));
                    if (kind == FailedSyncs.Kind.LASTING || random.nextBoolean()) {
                        hosts.forEach(SimulatedHost::kill);
                    }
                    write(cluster);
                }
                losePower(cluster);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStoreBehindAllVolumesIsFullForAWhile(boolean hasJournal) {
        try (SimulatedCluster cluster = found(new SplittableRandom(1), hasJournal)) {
            cluster.hosts()
                    .forEach(host -> new FailedSyncs(cluster).strike(host, FailedSyncs.Kind.LASTING, StoredFiles.ROOT));
            cluster.run(1_000);
            cluster.hosts().forEach(SimulatedHost::kill);
            write(cluster);
            losePower(cluster);
        }
    }

    private static SimulatedCluster found(RandomGenerator random, boolean hasJournal) {
        Set<ClusterPlan.Trait> traits = EnumSet.of(
                ClusterPlan.Trait.SEVERAL_FOLDERS, ClusterPlan.Trait.SHORT_TOPIC, ClusterPlan.Trait.COORDINATORS);
        traits.removeIf(trait -> random.nextInt(3) > 0);
        traits.add(ClusterPlan.Trait.FLUSHES);
        ClusterPlan plan =
                new ClusterPlan(Pace.HURRIED, 3, 2, traits, node -> hasJournal ? "" : "ottla.journal.max.bytes=0");
        SimulatedCluster cluster = new SimulatedCluster(plan, random);
        cluster.found();
        write(cluster);
        return cluster;
    }

    private static void write(SimulatedCluster cluster) {
        BooleanSupplier haveWritten = cluster.clients().progress(SimulatedClient.class);
        cluster.runUntil("all clients succeed", PATIENCE_MS, () -> {
            cluster.hosts().forEach(SimulatedHost::start);
            return haveWritten.getAsBoolean();
        });
        cluster.run(cluster.random().nextInt(200));
    }

    private static void losePower(SimulatedCluster cluster) {
        for (SimulatedHost host : cluster.hosts()) {
            Map<CommittedRecords, Long> flushed = new LinkedHashMap<>();
            for (CommittedRecords records : cluster.checks().all()) {
                host.process()
                        .map(node -> node.partition(records.id))
                        .ifPresent(replica ->
                                flushed.put(records, Math.min(replica.log().recoveryPoint(), records.intactTo(host))));
            }
            host.losePower();
            flushed.forEach((records, end) -> assertThat(records.intactTo(host))
                    .as("the flushed records of %s on node %d", records.id, host.id)
                    .isGreaterThanOrEqualTo(end));
        }
        new Healing(cluster).run();
    }
}
