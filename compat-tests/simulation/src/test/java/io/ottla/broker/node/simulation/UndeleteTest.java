package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.bin.undelete.Plan;
import io.ottla.broker.bin.undelete.Wish;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An undelete takes the best copies among the running brokers, and says beforehand what it lacks. */
@Tag("full")
class UndeleteTest {
    private static final String NAME = BinnedTopic.NAME;

    private static void delete(BinnedTopic topic) {
        topic.cluster.runUntil("the topic is deleted", 60_000, () -> {
            topic.cluster.operator().deleteTopic(NAME);
            topic.cluster.run(500);
            return topic.topic(NAME) == null;
        });
    }

    private static void restartOnly(BinnedTopic topic, int... ids) {
        topic.cluster.hosts().forEach(SimulatedHost::kill);
        IntStream.of(ids).forEach(id -> topic.cluster.host(id).start());
        topic.cluster.runUntil(
                "they serve", 60_000, () -> topic.cluster.running().stream().allMatch(SimulatedProcess::isServing));
        topic.cluster.run(3_000);
    }

    @Test
    void aCopyThatWasBehindFollowsTheBestOne() {
        try (var topic = new BinnedTopic(1, "")) {
            topic.fill(10);
            topic.cluster.host(1).kill();
            topic.fill(10);
            delete(topic);
            topic.heal(NAME);
            restartOnly(topic, 1, 2);

            topic.checkWhole(topic.run(topic.undeletion()));

            topic.heal(NAME);
            assertThat(topic.entries()).isEmpty();
            topic.cluster.host(2).kill();
            topic.checkWhole(NAME);
        }
    }

    @Test
    void aPartitionOnABrokerThatIsDownIsNamedBeforehand() {
        try (var topic = new BinnedTopic(2, "")) {
            topic.cluster.operator().deleteTopic(NAME);
            topic.cluster.run(500);
            var assignments =
                    List.of(new CreateTopics.Assignment(0, List.of(1)), new CreateTopics.Assignment(1, List.of(3)));
            topic.cluster
                    .operator()
                    .submit(new CreateTopics(
                            List.of(new CreateTopics.NewTopic(NAME, -1, (short) -1, assignments, BinnedTopic.SETTINGS)),
                            false));
            topic.fill(10);
            delete(topic);
            restartOnly(topic, 1, 2);

            Plan plan = topic.plan();

            assertThat(plan.remarks().losses())
                    .containsExactly(
                            "no running broker has the records of partition 1, so they do not come back (start broker 3 first, which may have them)");
            assertThat(topic.topic(NAME)).isNull();
            topic.heal(NAME);
            topic.checkWhole(topic.run(topic.undeletion()));
        }
    }

    @Test
    void aLargeLogComesBackWithoutBeingRead() {
        var plan = new ClusterPlan(Pace.HURRIED, 1, 2, Set.of(), _ -> "");
        try (var topic = new BinnedTopic(plan, new SplittableRandom(4))) {
            topic.create("large", 1, Map.of());
            for (int i = 0; i < 43; i++) {
                topic.run(client -> client.write("large", 0, "-".repeat(100_000), Optional.empty()));
            }
            topic.cluster.operator().deleteTopic("large");
            topic.cluster.run(2_000);
            topic.cluster.host(1).losePower();
            topic.heal(NAME);
            var reads = new AtomicInteger();
            topic.cluster.host(1).disk().inject((operation, path) -> {
                if (operation == SimulatedDisk.Operation.READ && path.toString().matches(".*/large-0/.*[.]log")) {
                    reads.incrementAndGet();
                }
                return Optional.empty();
            });

            topic.run(client ->
                    topic.undeleteOf(client).run(topic.undeleteOf(client).plan(Wish.of("large"))));

            assertThat(reads).hasValueLessThan(4);
            assertThat(topic.run(client -> client.readCommitted("large", 0)).keySet())
                    .hasSize(43);
        }
    }

    @Test
    void anUndeleteWaitsForAnOpenTransaction() {
        try (var topic = new BinnedTopic(3, "")) {
            topic.fill(5);
            BinnedTopic.Open open = topic.beginTransaction();
            delete(topic);
            List<Object> result = new ArrayList<>();

            SimulatedCommand command = topic.begin(topic.undeletion(), result);
            topic.cluster.run(5_000);
            assertThat(result).isEmpty();
            topic.end(open, true);
            topic.cluster.runUntil("the undelete ends", 60_000, command::isOver);

            assertThat(result).containsExactly(NAME);
            topic.checkWhole(NAME);
            topic.fill(5);
            topic.checkWhole(NAME);
        }
    }
}
