package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Entry;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills nodes at random operations on their disks, and kills the command, while records go to the bin, are purged, or come
 * back. Nothing is lost, and nothing comes back unasked.
 */
class BinSimulationTest {
    private static final String NAME = BinnedTopic.NAME;

    private enum Mistake {
        DELETION,
        LOWER_RETENTION,
        EMPTYING
    }

    @Test
    @Tag("full")
    @Seeded(value = 300, fullMax = 12)
    void killsLoseNothingAndBringNothingBack(Seeds seeds) {
        seeds.forEach(seed -> {
            RandomGenerator random = new SplittableRandom(seed);
            var traits = random.nextBoolean() ? Set.of(ClusterPlan.Trait.SEVERAL_FOLDERS) : Set.<ClusterPlan.Trait>of();
            int nodes = random.nextInt(4) == 0 ? 1 : 3;
            try (var topic =
                    new BinnedTopic(new ClusterPlan(Pace.HURRIED, nodes, Math.min(2, nodes), traits), random)) {
                new Run(topic, topic.cluster, random).of(Mistake.values()[(int) (seed % 3)]);
            }
        });
    }

    private record Run(BinnedTopic topic, SimulatedCluster cluster, RandomGenerator random) {

        void of(Mistake mistake) {
            topic.fill(10 + random.nextInt(20));
            if (random.nextBoolean()) {
                eraseFirstRecords();
            }
            BinnedTopic.Open open = topic.beginTransaction();
            topic.fill(random.nextInt(8));
            List<Long> ends = make(mistake);
            topic.end(open, random.nextBoolean());
            topic.heal(NAME);
            cluster.run(500);
            if (random.nextInt(4) == 0) {
                purge();
                checkPurged(mistake);
            } else {
                undelete(mistake == Mistake.DELETION ? NAME : NAME + "-restored", ends);
            }
        }

        /** These records share a segment with later ones, and must not return with them. */
        private void eraseFirstRecords() {
            long offset = random.nextLong(topic.offset(0, PartitionReads.LATEST) + 1);
            topic.run(topic.deletionBefore(NAME, 0, offset));
            cluster.run(500);
            purge();
            topic.forgetBefore(0, offset);
        }

        /** Returns the offsets up to which the records are deleted. */
        private List<Long> make(Mistake mistake) {
            List<Long> ends = IntStream.range(0, BinnedTopic.PARTITIONS)
                    .mapToObj(partition -> topic.offset(partition, PartitionReads.LATEST))
                    .toList();
            switch (mistake) {
                case DELETION ->
                    underKills(() -> cluster.operator().deleteTopic(NAME), () -> topic.topic(NAME) == null);
                case LOWER_RETENTION -> {
                    // A broker stores the retentions a second after its first start.
                    cluster.run(1_500);
                    underKills(
                            () -> cluster.operator().configure(NAME, "retention.ms", "168"),
                            () -> cluster.metadata()
                                    .image()
                                    .configs()
                                    .ofTopic(NAME)
                                    .containsKey("retention.ms"));
                    cluster.runUntil(
                            "the records are gone",
                            60_000,
                            () -> IntStream.range(0, BinnedTopic.PARTITIONS)
                                    .allMatch(partition ->
                                            topic.offset(partition, PartitionReads.EARLIEST) >= ends.get(partition)));
                }
                case EMPTYING -> {
                    topic.fill(random.nextInt(4));
                    for (int partition = 0; partition < BinnedTopic.PARTITIONS; partition++) {
                        repeatUnderKills(topic.deletionBefore(NAME, partition, ends.get(partition)), () -> false);
                    }
                }
            }
            return mistake == Mistake.EMPTYING ? ends : List.of(Long.MAX_VALUE, Long.MAX_VALUE);
        }

        private void planKills() {
            for (SimulatedHost host : cluster.hosts()) {
                if (host.process().isPresent() && random.nextInt(3) > 0) {
                    host.disk().crashIn(host.disk().operations() + 1 + random.nextInt(1 << random.nextInt(3, 9)));
                }
            }
        }

        private void endKills() {
            cluster.run(random.nextInt(300));
            cluster.hosts().forEach(host -> host.disk().crashIn(Long.MAX_VALUE));
            topic.heal(NAME);
        }

        private void underKills(Runnable request, BooleanSupplier isDone) {
            while (!isDone.getAsBoolean()) {
                planKills();
                request.run();
                endKills();
            }
        }

        /** The first attempts meet kills. The last one has to succeed, unless a killed one has done the work. */
        private <R> void repeatUnderKills(BinnedTopic.Script<R> script, BooleanSupplier isDone) {
            for (int attempt = random.nextInt(4); attempt > 0; attempt--) {
                planKills();
                List<Object> result = new ArrayList<>();
                SimulatedCommand command = topic.begin(script, result);
                cluster.run(random.nextInt(1 << random.nextInt(3, 9)));
                if (random.nextBoolean()) {
                    command.kill();
                }
                endKills();
                cluster.runUntil("the command ends", 200_000, command::isOver);
                assertThat(result).noneMatch(AssertionError.class::isInstance);
                if (isDone.getAsBoolean()) {
                    return;
                }
            }
            topic.run(script);
        }

        private void purge() {
            repeatUnderKills(
                    client -> client.insist(() -> {
                        Bins bins = Bins.of(client.command()).required();
                        bins.purge(bins.entries().stream().map(Entry::origin).toList());
                        if (!bins.unreached().isEmpty()) {
                            throw new IOException("a broker is down");
                        }
                        return true;
                    }),
                    () -> false);
        }

        private void checkPurged(Mistake mistake) {
            cluster.hosts().forEach(SimulatedHost::losePower);
            topic.heal(NAME);
            cluster.run(1_000);
            assertThat(topic.entries()).isEmpty();
            assertThat(topic.binnedFiles()).isEmpty();
            assertThat(topic.topic(NAME) == null).isEqualTo(mistake == Mistake.DELETION);
        }

        private void undelete(String name, List<Long> ends) {
            cluster.hosts().forEach(SimulatedHost::kill);
            topic.heal(NAME);
            assertThat(topic.topic(name)).isNull();
            repeatUnderKills(
                    topic.undeletion(),
                    () -> TopicMirror.of(cluster.metadata().image().configs().ofTopic(name))
                            .filter(TopicMirror::isPromoted)
                            .isPresent());
            topic.check(name, ends);
            topic.heal(name);
            cluster.hosts().forEach(SimulatedHost::losePower);
            topic.heal(name);
            if (cluster.plan().nodes() > 1) {
                cluster.host(topic.topic(name).partition(0).leader()).kill();
            }
            topic.check(name, ends);
        }
    }
}
