package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.bin.field.BinField;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Plan;
import io.ottla.broker.bin.undelete.Wish;
import io.ottla.wire.api.ApiKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The copy that an undelete has chosen goes after the last check, and before its broker adopts it. */
@Tag("full")
class VanishedCopyTest {
    private static final String NAME = BinnedTopic.NAME;
    private static final long STALL_MS = 15_000;

    enum Accident {
        PURGE,
        FAILED_DIRECTORY,
        PURGE_AND_RESTART
    }

    @ParameterizedTest
    @EnumSource
    void anotherCopyLeads(Accident accident) {
        IntStream.range(0, 5).forEach(seed -> undeleteWith(accident, seed));
    }

    private static void undeleteWith(Accident accident, long seed) {
        var layout = new ClusterPlan(Pace.HURRIED, 3, 2, Set.of(ClusterPlan.Trait.SEVERAL_FOLDERS));
        try (var topic = new BinnedTopic(layout, new SplittableRandom(seed))) {
            topic.fill(10);
            SimulatedHost best =
                    topic.cluster.host(topic.topic(NAME).partition(0).replicas().get(0));
            Path dir = layout.logDirs().stream()
                    .filter(each -> best.files().in(each).contains(each.resolve(NAME + "-0")))
                    .findFirst()
                    .orElseThrow();
            topic.delete(NAME);
            Plan plan = topic.plan();
            List<Object> result = new ArrayList<>();
            SimulatedCommand command = beginUpToCreation(topic, plan, result);

            if (accident == Accident.FAILED_DIRECTORY) {
                best.failDir(dir);
                topic.create("other", 4, Map.of());
            } else {
                purge(topic, best.id, plan);
            }
            if (accident == Accident.PURGE_AND_RESTART) {
                topic.cluster.runUntil("the topic exists", 60_000, () -> topic.topic(NAME) != null);
                best.kill();
                topic.heal(NAME);
            }
            topic.cluster.runUntil("the undelete ends", 200_000, command::isOver);

            assertThat(result).containsExactly(List.of());
            topic.checkWhole(NAME);
            best.kill();
            best.endDirFailures();
            topic.heal(NAME);
            topic.checkWhole(NAME);
        }
    }

    @Test
    void theChoiceOfAnotherCopyWaitsForABrokerThatIsDown() {
        try (var topic = new BinnedTopic(7, "")) {
            topic.fill(10);
            var replicas = topic.topic(NAME).partition(0).replicas();
            topic.delete(NAME);
            topic.cluster.host(replicas.get(1)).kill();
            topic.cluster.run(5_000);
            Plan plan = topic.plan();
            List<Object> result = new ArrayList<>();
            SimulatedCommand command = beginUpToCreation(topic, plan, result);

            purge(topic, replicas.get(0), plan);
            topic.cluster.runUntil("the undelete ends", 200_000, command::isOver);

            assertThat(result).singleElement().asString().contains("has no leader", "Repeat the undelete");
            topic.heal(NAME);
            topic.checkWhole(topic.run(topic.undeletion()));
        }
    }

    /** Followers copy old records from their leader, so their own copies are still in the bin. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theUndeleteOfOldRecordsTellsOfTheLossAndCanBeRepeated(boolean isInterrupted) {
        try (var topic = new BinnedTopic(2, "")) {
            String name = NAME + "-old";
            topic.cluster.operator().createTopic(name, List.of(1, 2, 3));
            IntStream.range(0, 3).forEach(_ -> topic.run(client -> client.write(name, 0, "value", Optional.empty())));
            topic.run(topic.deletionBefore(name, 0, 2));
            topic.cluster.run(2_500);
            BinnedTopic.Script<List<String>> undeletion = client ->
                    topic.undeleteOf(client).run(topic.undeleteOf(client).plan(Wish.of(name)));
            Plan plan = topic.run(client -> topic.undeleteOf(client).plan(Wish.of(name)));
            List<Object> result = new ArrayList<>();
            SimulatedCommand command = beginUpToCreation(topic, plan, result);

            purge(topic, 1, plan);
            topic.cluster.runUntil("the topic exists", 60_000, () -> topic.topic(plan.name()) != null);
            if (isInterrupted) {
                command.kill();
                topic.cluster.run(500);
                result.add(topic.run(undeletion));
            }
            topic.cluster.runUntil("the undelete ends", 200_000, command::isOver);

            assertThat(result.getLast()).asString().contains("partition 0", "Repeat the undelete");
            assertThat(topic.run(undeletion)).isEmpty();
            SortedMap<Long, String> found = topic.run(client -> client.readCommitted(name + "-restored-2", 0));
            assertThat(found).containsOnlyKeys(0L, 1L);
        }
    }

    @Test
    void aPartitionWhoseLossTheUserAcceptsWaitsForNoBroker() {
        try (var topic = new BinnedTopic(3, "")) {
            topic.fill(5);
            topic.delete(NAME);
            Plan former = topic.plan();
            for (int id : List.of(1, 2)) {
                topic.run(client -> {
                    client.insist(() -> Bins.of(client.command()));
                    new BinField(client.command(), id).purgeRestored(former.origin(), Map.of(1, new Offsets(0, 1)));
                    return true;
                });
            }
            topic.cluster.host(3).kill();
            topic.cluster.run(5_000);

            Plan plan = topic.plan();
            assertThat(plan.remarks().losses()).singleElement().asString().contains("partition 1");
            topic.run(client -> topic.undeleteOf(client).run(plan));

            topic.check(NAME, List.of(Long.MAX_VALUE, 0L));
        }
    }

    private static SimulatedCommand beginUpToCreation(BinnedTopic topic, Plan plan, List<Object> result) {
        return topic.begin(client -> topic.undeleteOf(client).run(plan), result)
                .stallBefore(ApiKey.CREATE_TOPICS, STALL_MS);
    }

    private static void purge(BinnedTopic topic, int brokerId, Plan plan) {
        topic.run(client -> {
            client.insist(() -> Bins.of(client.command()));
            new BinField(client.command(), brokerId).purge(plan.origin());
            return true;
        });
    }
}
