package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.SavedGroup;
import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.save.Backup;
import io.ottla.broker.cli.backup.save.Selection;
import io.ottla.broker.cli.restore.point.Wish;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.io.Uuid;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Saves a cluster with compaction or retention, transactions and a group. Then deletes its topics, restores them from one
 * point, and restores each other point under new names. Storms strike the cluster and the bucket, and kill the commands.
 */
class BackupSimulationTest {
    private static final int FIRST_STEPS = 60;
    private static final int SAVING_STEPS = 130;
    private static final int RESTORING_STEPS = 50;
    private static final int PAUSE_STEPS = 50;
    private static final int PATIENCE_MS = 90_000;
    private static final List<String> TOPICS = List.of(ClusterClients.PLAIN, KeyedWriter.TOPIC, BackupModel.LEDGER);

    @Test
    @Seeded(60)
    @Guarantee("complete-point")
    void eachPointRestoresToTheCommittedLogs(Seeds seeds) {
        long points;
        try (ExcuseTally tally = new ExcuseTally()) {
            points = seeds.sum(seed -> {
                try (Run run = new Run(new SplittableRandom(seed))) {
                    int restored = run.run();
                    tally.add(run.cluster.excuses());
                    return restored;
                }
            });
        }
        if (seeds.areMany()) {
            assertThat(points).as("restored points").isGreaterThan(seeds.count() * 2L);
        }
    }

    private static final class Run implements AutoCloseable {
        private final RandomGenerator random;
        private final SimulatedCluster cluster;
        private final BackupModel model;
        private final BackupCommands commands;
        private final LivingProducer producer;
        private final Optional<Long> keepWithinMs;
        private ClusterFaults faults;
        private int stormSteps;

        Run(RandomGenerator random) {
            this.random = random;
            ClusterPlan drawn = ClusterPlan.random(Pace.HURRIED, random);
            Set<ClusterPlan.Trait> traits = EnumSet.of(ClusterPlan.Trait.COORDINATORS, ClusterPlan.Trait.SHORT_TOPIC);
            traits.addAll(drawn.traits());
            traits.remove(ClusterPlan.Trait.KAFKA_PEER);
            cluster = new SimulatedCluster(
                    new ClusterPlan(Pace.HURRIED, ClusterPlan.VOTERS, drawn.minInSync(), traits), random);
            cluster.excuses().allow(Excuse.BACKUP_OF_DEPOSED_LEADER, Excuse.SLOW_BACKUP);
            model = new BackupModel(cluster);
            commands = new BackupCommands(cluster);
            producer = new LivingProducer(cluster);
            keepWithinMs = random.nextInt(3) == 0 ? Optional.of(random.nextLong(1, 900)) : Optional.empty();
        }

        /** Returns the number of restored points. */
        int run() {
            cluster.found();
            if (random.nextInt(4) == 0) {
                // The first point has no earlier one from which it could take the defaults.
                WrongDefaults.fault(cluster).run();
            }
            cluster.run(50);
            until("the group has an offset", cluster.clients().progress(OffsetCommitter.class));
            save();
            List<Point> points = commands.points();
            Point chosen = cluster.anyOf(points.stream()
                    .filter(point -> point.outline().isComplete())
                    .toList());
            assertThat(chosen.outline().topicIds()).containsOnlyKeys(TOPICS);
            deleteTopics();
            beginStorm(RESTORING_STEPS);
            restore(chosen, "");
            until("the producer goes on", () -> producer.acknowledgedBatches() >= 3);
            heal();
            producer.end();
            producer.check();
            checkGroup(chosen);
            for (Point other :
                    points.stream().filter(point -> !point.equals(chosen)).toList()) {
                String suffix = BackupModel.RENAMED + other.outline().timeMs();
                restore(other, suffix);
            }
            return points.size();
        }

        private void save() {
            Runnable create = () -> {
                model.promise();
                commands.create(new Backup.Order(Selection.ALL, false, Long.MAX_VALUE, keepWithinMs, Optional.empty()));
            };

            beginStorm(FIRST_STEPS);
            int stepsAtFirstRun = 1 + random.nextInt(FIRST_STEPS);
            until("the first run is due", () -> stormSteps <= stepsAtFirstRun);
            untilSuccess("the first point is saved", create, create);
            heal();
            beginStorm(SAVING_STEPS);
            until("the storm is over", () -> {
                if (commands.isIdle() && random.nextInt(commands.hasSucceeded() ? PAUSE_STEPS : 2) == 0) {
                    create.run();
                }
                return stormSteps == 0;
            });
            cluster.clients().stopWriting();
            untilSuccess("a complete point is saved", commands.isIdle() ? create : () -> {}, create);
            until(
                    "all objects have arrived",
                    () -> cluster.network().nowMs() >= cluster.bucket().lastArrivalMs());
        }

        private void deleteTopics() {
            // Their requests may still be on the way, and the answers would rightly tell of the deletion.
            cluster.clients().endWriters();
            for (String topic : TOPICS) {
                until(topic + " is deleted", () -> {
                    boolean exists = cluster.metadata().image().topics().topic(topic) != null;
                    if (exists) {
                        cluster.operator().deleteTopic(topic);
                    }
                    return !exists;
                });
            }
        }

        private void restore(Point point, String suffix) {
            List<SavedTopic> whole = point.topics().stream()
                    .filter(topic -> !point.outline().incompleteTopics().contains(topic.name()))
                    .toList();
            if (whole.isEmpty()) {
                return;
            }
            Map<String, String> names = new TreeMap<>();
            whole.forEach(topic -> names.put(topic.name() + suffix, topic.name()));
            Runnable restore = () -> commands.restore(new Wish(
                    suffix.isEmpty() ? Map.of() : names,
                    any -> false,
                    Optional.of(
                            point.outline().overrun().topics().isEmpty()
                                    ? point.outline().timeMs()
                                    : point.outline().endMs()),
                    Set.of(),
                    // The model knows the keys that may return after a slow run.
                    Set.of(Gap.Kind.TOMBSTONES.id())));
            untilSuccess("the point " + point.outline().timeMs() + " is restored", restore, restore);
            for (SavedTopic topic : whole) {
                Uuid topicId = cluster.metadata()
                        .image()
                        .topics()
                        .topic(topic.name() + suffix)
                        .id();
                for (int partition = 0; partition < topic.logs().size(); partition++) {
                    var id = new PartitionId(topic.name() + suffix, topicId, partition);
                    assertThat(cluster.metadata().of(id).replicas().size())
                            .as("the replicas of %s", id)
                            .isEqualTo(topic.facts().replicas());
                    until(id + " has a leader", () -> readyLeader(id).isPresent());
                    model.check(point, topic, readyLeader(id).orElseThrow(), commands.courseOf(point));
                }
            }
        }

        private Optional<Partition> readyLeader(PartitionId id) {
            return cluster.running(cluster.metadata().of(id).leader())
                    .filter(node -> node.isServing() && !node.host.hasFailedDir())
                    .map(node -> node.partition(id))
                    .filter(led -> led.leadership().leads()
                            && !led.settings().isReadOnly()
                            && led.highWatermark() >= led.epochStartOffset());
        }

        private void checkGroup(Point point) {
            SavedTopic ledger = point.topics().stream()
                    .filter(topic -> topic.name().equals(BackupModel.LEDGER))
                    .findFirst()
                    .orElseThrow();
            assertThat(point.groups()).extracting(SavedGroup::id).containsExactly("group");
            long wanted = Math.min(
                    point.groups().getFirst().offsets().getFirst().next(),
                    ledger.logs().getFirst().endOffset());
            until(
                    "the group is at offset " + wanted,
                    () -> SimulatedSites.offsetsAt(cluster).equals(Map.of(0, wanted)));
        }

        private void beginStorm(int steps) {
            stormSteps = steps;
            faults = new ClusterFaults(cluster, ClusterFaults.Severity.DISRUPTIVE);
            faults.add(4, commands::kill);
            faults.add(12, commands::kill);
            // A real store checks each upload, and none arrives a day late, after the pruning.
            Set<SimulatedBucket.Fault> kinds = EnumSet.complementOf(EnumSet.of(SimulatedBucket.Fault.CUT));
            keepWithinMs.ifPresent(
                    any -> kinds.removeAll(Set.of(SimulatedBucket.Fault.LATE, SimulatedBucket.Fault.SLOW)));
            cluster.bucket().allow(List.copyOf(kinds));
        }

        private void heal() {
            stormSteps = 0;
            cluster.network().heal();
            cluster.bucket().heal();
            cluster.hosts().forEach(SimulatedHost::heal);
            cluster.hosts().stream().filter(SimulatedHost::hasFailedDir).forEach(SimulatedHost::kill);
        }

        private void untilSuccess(String what, Runnable first, Runnable again) {
            first.run();
            until(what, () -> {
                if (commands.isIdle() && !commands.hasSucceeded()) {
                    again.run();
                }
                return commands.hasSucceeded();
            });
        }

        /** After a storm, a supervisor starts each node that has ended. */
        private void until(String what, BooleanSupplier condition) {
            cluster.log().trace("waiting until " + what);
            for (long endMs = cluster.network().nowMs() + PATIENCE_MS; !condition.getAsBoolean(); cluster.step()) {
                if (cluster.network().nowMs() > endMs) {
                    throw new AssertionError("over " + PATIENCE_MS + " ms until " + what + ": "
                            + commands.output().lines().distinct().toList().reversed().stream()
                                    .limit(5)
                                    .toList());
                }
                producer.step();
                if (stormSteps == 0) {
                    cluster.hosts().forEach(SimulatedHost::start);
                } else if (--stormSteps == 0) {
                    heal();
                } else {
                    faults.strike();
                }
            }
        }

        @Override
        public void close() {
            commands.close();
            cluster.close();
        }
    }
}
