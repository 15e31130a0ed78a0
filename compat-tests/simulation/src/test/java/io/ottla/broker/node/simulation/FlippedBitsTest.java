package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.backup.format.SavedLog;
import io.ottla.broker.cli.backup.save.Backup;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tries each {@link BitFlip} by itself, while leaders are cut off and return with records that the others lack. The
 * seed chooses the flip.
 */
class FlippedBitsTest {
    private static final int ROUNDS = 4;
    private static final int ISOLATED_MS = 900;
    private static final int JOINED_MS = 400;
    private static final int PATIENCE_MS = 20_000;
    private static final Set<ClusterPlan.Trait> TRAITS = Set.of(ClusterPlan.Trait.SHORT_TOPIC);

    @Test
    @Seeded(150)
    void followersOfPartitionsKeepTheLeadersRecords(Seeds seeds) {
        assertThat(seeds.sum(seed -> withinCluster(BitFlip.Traffic.REPLICATION, seed)))
                .as("the flipped bits")
                .isPositive();
    }

    @Test
    @Seeded(190)
    void followersOfTheMetadataLogKeepRunning(Seeds seeds) {
        assertThat(seeds.sum(seed -> withinCluster(BitFlip.Traffic.RAFT, seed)))
                .as("the flipped bits")
                .isPositive();
    }

    @Test
    @Seeded(100)
    void aMirrorBecomesEqualToItsSource(Seeds seeds) {
        assertThat(seeds.sum(FlippedBitsTest::betweenSites))
                .as("the flipped bits")
                .isPositive();
    }

    /** A run may fail, for it waits in vain for an end that is too high. */
    @Test
    @Seeded(20)
    void aBackupThatSucceedsHasAllRecords(Seeds seeds) {
        assertThat(seeds.sum(FlippedBitsTest::ofBackups))
                .as("the runs that succeeded")
                .isPositive();
    }

    private static int ofBackups(long seed) {
        ClusterPlan plan = new ClusterPlan(Pace.HURRIED, ClusterPlan.VOTERS, 2, Set.of());
        try (SimulatedCluster cluster = new SimulatedCluster(plan, new SplittableRandom(seed));
                BackupCommands commands = new BackupCommands(cluster)) {
            cluster.found();
            cluster.run(ISOLATED_MS);
            cluster.clients().stopWriting();
            cluster.run(ISOLATED_MS);
            cluster.flips().begin(flipOf(BitFlip.Traffic.BACKUP, seed));
            int succeeded = 0;
            for (int round = 0; round < 2 * ROUNDS; round++) {
                commands.create(Backup.Order.ALL);
                cluster.runUntil("the run has ended", 10 * PATIENCE_MS, commands::isIdle);
                if (commands.hasSucceeded()) {
                    succeeded++;
                    List<SavedLog> logs =
                            commands.points().getLast().topics().getFirst().logs();
                    assertThat(logs).extracting(SavedLog::startOffset).containsOnly(0L);
                    assertThat(logs.stream().map(SavedLog::endOffset))
                            .isEqualTo(cluster.checks().all().stream()
                                    .filter(records -> records.id.topic().equals(ClusterClients.PLAIN))
                                    .map(CommittedRecords::end)
                                    .toList());
                }
            }
            return succeeded;
        }
    }

    private static BitFlip flipOf(BitFlip.Traffic traffic, long seed) {
        List<BitFlip> flips = BitFlip.harmless(traffic);
        return flips.get(Math.floorMod(seed - 1, flips.size()));
    }

    private static int withinCluster(BitFlip.Traffic traffic, long seed) {
        BitFlip flip = flipOf(traffic, seed);
        ClusterPlan plan = new ClusterPlan(Pace.HURRIED, ClusterPlan.VOTERS, 2, TRAITS);
        try (SimulatedCluster cluster = new SimulatedCluster(plan, new SplittableRandom(seed))) {
            cluster.found();
            cluster.flips().begin(flip);
            for (int round = 0; round < ROUNDS; round++) {
                isolateActiveController(cluster);
            }
            // A new node begins with a snapshot of the metadata, and has no vote.
            cluster.grow();
            isolateActiveController(cluster);
            new Healing(cluster).run();
            cluster.runUntil(
                    "all nodes know the latest metadata",
                    PATIENCE_MS,
                    () -> cluster.running().stream().allMatch(cluster.metadata()::isKnownTo));
            assertThat(cluster.metadata().image().applied().epoch())
                    .as("the epoch of the metadata log")
                    .isLessThan(100);
            return cluster.flips().count();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(flip + ": " + failure.getMessage(), failure);
        }
    }

    /** The node goes on to take commands and records, until it notices. */
    private static void isolateActiveController(SimulatedCluster cluster) {
        cluster.runUntil(
                "a controller is active",
                PATIENCE_MS,
                () -> cluster.operator().activeController().isPresent());
        int alone = cluster.operator().activeController().orElseThrow().id;
        cluster.metadata().partitions().forEach(id -> cluster.operator().prefer(id, alone));
        cluster.run(JOINED_MS);
        List<Integer> others = cluster.brokers().stream()
                .filter(id -> id != alone)
                .flatMap(id -> Stream.of(id, -id))
                .toList();
        cluster.network().separate(List.of(alone, -alone), others);
        cluster.operator()
                .configure(
                        ClusterClients.PLAIN,
                        "file.delete.delay.ms",
                        "" + cluster.network().nowMs());
        cluster.run(ISOLATED_MS);
        cluster.network().mend();
        cluster.run(JOINED_MS);
    }

    private static int betweenSites(long seed) {
        BitFlip flip = flipOf(BitFlip.Traffic.MIRROR, seed);
        try (SimulatedSites sites = new SimulatedSites(new SplittableRandom(seed), Set.of())) {
            sites.found();
            sites.source.flips().begin(flip);
            for (int round = 0; round < ROUNDS; round++) {
                sites.await(ISOLATED_MS, () -> false);
                sites.cutLink();
                sites.await(ISOLATED_MS, () -> false);
                sites.source.network().mend();
            }
            sites.source.clients().stopWriting();
            sites.await(ISOLATED_MS, () -> false);
            sites.heal();
            sites.until(
                    "each mirror equals its source",
                    () -> sites.copies().stream().allMatch(id -> isCopied(sites, id)));
            for (PartitionId id : sites.copies()) {
                assertThat(sites.mirror.running())
                        .as("the start of %s", id)
                        .allMatch(node -> node.partition(id).log().logStartOffset() == 0);
            }
            return sites.source.flips().count();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(flip + ": " + failure.getMessage(), failure);
        }
    }

    private static boolean isCopied(SimulatedSites sites, PartitionId id) {
        assertThat(sites.stopOf(id)).as("the reason why %s has stopped", id).isEmpty();
        return sites.history.isEqual(
                sites.mirror.checks().of(id).orElseThrow(), sites.keysOf(id).orElseThrow());
    }
}
