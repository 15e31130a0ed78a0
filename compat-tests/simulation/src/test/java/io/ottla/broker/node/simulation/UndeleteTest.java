package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.bin.field.BinField;
import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Entry;
import io.ottla.broker.bin.undelete.Plan;
import io.ottla.broker.bin.undelete.Wish;
import io.ottla.controller.decide.CreateTopics;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An undelete takes the best copies among the running brokers, and says beforehand what it lacks. */
@Tag("full")
class UndeleteTest {
    private static final String NAME = BinnedTopic.NAME;

    /** Returns the notes of the undelete. */
    private static BinnedTopic.Script<List<String>> undeletion(BinnedTopic topic, String name) {
        return client -> topic.undeleteOf(client).run(topic.undeleteOf(client).plan(Wish.of(name)));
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
            topic.delete(NAME);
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
            topic.delete(NAME);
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

    /** The broker is killed before it has stored the high watermark. A client has then created the topic again. */
    @Test
    void theCopyOnAKilledBrokerIsPreferredToAnEmptyTopicOfItsName() {
        try (var topic = new BinnedTopic(7, "replica.high.watermark.checkpoint.interval.ms=600000")) {
            String name = NAME + "-killed";
            topic.cluster.operator().createTopic(name, List.of(3));
            topic.run(client -> client.write(name, 0, "value", Optional.empty()));
            topic.cluster.host(3).kill();
            topic.delete(name);
            topic.heal(name);
            topic.create(name, 1, Map.of());
            topic.delete(name);

            assertThat(topic.entries()).extracting(Entry::records).containsExactly(0L, 1L);
            topic.run(undeletion(topic, name));
            SortedMap<Long, String> found = topic.run(client -> client.readCommitted(name, 0));
            assertThat(found).containsOnlyKeys(0L);
        }
    }

    /** A volume that was remounted as read-only still shows its copy, which its broker cannot adopt. */
    @Test
    void aCopyInAnOfflineLogDirectoryIsPassedOver() {
        var plan = new ClusterPlan(Pace.HURRIED, 3, 2, Set.of(ClusterPlan.Trait.SEVERAL_FOLDERS));
        try (var topic = new BinnedTopic(plan, new SplittableRandom(4))) {
            topic.fill(10);
            SimulatedHost best =
                    topic.cluster.host(topic.topic(NAME).partition(0).replicas().get(0));
            Path dir = plan.logDirs().stream()
                    .filter(each -> best.files().in(each).contains(each.resolve(NAME + "-0")))
                    .findFirst()
                    .orElseThrow();
            topic.delete(NAME);
            best.failDir(dir);
            topic.create("other", 4, Map.of());
            topic.cluster.run(3_000);
            best.endDirFailures();

            topic.checkWhole(topic.run(topic.undeletion()));
        }
    }

    /** Broker 1 is killed before it has stored the start of its log, which it follows. */
    @Test
    void erasedRecordsStayAwayAfterAnInterruptedUndelete() {
        try (var topic = new BinnedTopic(5, "")) {
            String name = NAME + "-erased";
            topic.cluster.operator().createTopic(name, List.of(1, 2, 3));
            IntStream.range(0, 3).forEach(_ -> topic.run(client -> client.write(name, 0, "value", Optional.empty())));
            topic.cluster.host(1).kill();
            topic.cluster.run(2_000);
            topic.heal(name);
            topic.run(topic.deletionBefore(name, 0, 2));
            topic.cluster.operator().deleteTopic(name);
            topic.cluster.host(1).kill();
            topic.delete(name);
            topic.heal(name);
            topic.cluster.run(2_500);

            SimulatedCommand first = topic.begin(undeletion(topic, name), new ArrayList<>());
            topic.cluster.runUntil("the topic is created", 60_000, () -> topic.topic(name) != null);
            first.kill();
            topic.cluster.run(500);
            topic.run(undeletion(topic, name));

            SortedMap<Long, String> found = topic.run(client -> client.readCommitted(name, 0));
            assertThat(found).containsOnlyKeys(2L);
        }
    }

    /** The deleted records share a segment with a later one, so the broker has to find their end. */
    @Test
    void damageAtTheEndOfOldRecordsLeavesTheSoundCopiesInTheBin() {
        try (var topic = new BinnedTopic(6, "")) {
            String name = NAME + "-damaged";
            topic.cluster.operator().createTopic(name, List.of(1, 2, 3));
            String value = "-".repeat(200);
            IntStream.range(0, 3).forEach(_ -> topic.run(client -> client.write(name, 0, value, Optional.empty())));
            topic.run(topic.deletionBefore(name, 0, 2));
            topic.cluster.run(2_500);
            StoredFiles files = topic.cluster.host(1).files();
            Path log = topic.cluster.plan().logDirs().getFirst().resolve(name + "-0");
            Path segment = files.segmentsIn(log).getFirst();
            byte[] bytes = files.copyOf(segment);
            Arrays.fill(bytes, bytes.length / 2, bytes.length * 5 / 6, (byte) 0x55);
            files.write(segment, bytes);
            topic.cluster.log().expectFindings();

            assertThat(topic.run(undeletion(topic, name)))
                    .singleElement()
                    .asString()
                    .contains("ends at offset 1 and not at 2");

            assertThat(topic.run(undeletion(topic, name))).isEmpty();
            SortedMap<Long, String> found = topic.run(client -> client.readCommitted(name + "-restored-2", 0));
            assertThat(found).containsOnlyKeys(0L, 1L);
        }
    }

    @Test
    void aCopyThatGoesAfterThePlanLeadsNoPartition() {
        try (var topic = new BinnedTopic(5, "")) {
            topic.fill(20);
            int best = topic.topic(NAME).partition(0).replicas().get(0);
            topic.delete(NAME);
            Plan plan = topic.plan();
            topic.run(client -> {
                client.insist(() -> Bins.of(client.command()));
                new BinField(client.command(), best).purge(plan.origin());
                return true;
            });

            assertThatThrownBy(
                            () -> topic.run(client -> topic.undeleteOf(client).run(plan)))
                    .hasMessageContaining("broker " + best + " has just given up its copy");

            topic.checkWhole(topic.run(topic.undeletion()));
        }
    }

    @Test
    void copiesOutlastTheirTimeWhileAnUndeleteHoldsThem() {
        try (var topic = new BinnedTopic(6, "ottla.bin.retention.ms=5000")) {
            topic.fill(5);
            topic.delete(NAME);
            Plan plan = topic.plan();
            topic.run(client -> {
                client.insist(() -> Bins.of(client.command()));
                return new BinField(client.command(), 1).hold(plan.origin(), List.of());
            });

            topic.cluster.run(8_000);

            topic.checkWhole(topic.run(topic.undeletion()));
        }
    }

    @Test
    void anUndeleteWaitsForAnOpenTransaction() {
        try (var topic = new BinnedTopic(3, "")) {
            topic.fill(5);
            BinnedTopic.Open open = topic.beginTransaction();
            topic.delete(NAME);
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
