package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Entry;
import io.ottla.broker.bin.undelete.Plan;
import io.ottla.broker.bin.undelete.Wish;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Records that a user has erased stay in no bin, and come back to none. */
@Tag("full")
class BinErasureTest {
    private static final String NAME = BinnedTopic.NAME;

    enum Absence {
        DOWN,
        CUT_OFF
    }

    /** @param undeletes how often the topic is deleted and undeleted before it is erased */
    @ParameterizedTest
    @CsvSource({"DOWN, 1", "DOWN, 2", "CUT_OFF, 0", "CUT_OFF, 1"})
    void anAbsentBrokerKeepsNoCopyOfAnErasedTopic(Absence absence, int undeletes) {
        try (var topic = new BinnedTopic(1, "")) {
            topic.fill(10);
            topic.create("other", 1, Map.of());
            begin(topic, absence);
            topic.delete("other");
            for (int round = 0; round < undeletes; round++) {
                topic.delete(NAME);
                topic.run(topic.undeletion());
            }
            erase(topic, NAME);

            endAbsence(topic);

            assertThat(topic.binnedFiles()).isEmpty();
            assertThat(topic.entries())
                    .extracting(entry -> entry.origin().topic())
                    .containsExactly("other");
        }
    }

    /** The broker is never fenced, and fetches the setting and the deletion together. */
    @Test
    void aBrokerThatLagsForAMomentKeepsNoCopyOfATopicWithoutABin() {
        try (var topic = new BinnedTopic(2, "")) {
            topic.fill(10);
            int lagging = topic.cluster.operator().activeController().orElseThrow().id % 3 + 1;
            List<Integer> others = IntStream.of(1, -1, 2, -2, 3, -3)
                    .filter(address -> Math.abs(address) != lagging)
                    .boxed()
                    .toList();
            topic.cluster.network().separate(List.of(lagging, -lagging), others);
            topic.cluster.operator().configure(NAME, "ottla.bin.enable", "false");
            topic.cluster.run(50);
            topic.cluster.operator().deleteTopic(NAME);
            topic.cluster.runUntil("the topic is deleted", 1_000, () -> topic.topic(NAME) == null);

            topic.cluster.network().mend();
            topic.cluster.run(5_000);

            assertThat(topic.binnedFiles()).isEmpty();
        }
    }

    /** The snapshot tells that the topic is gone, but not whether its bin was off. */
    @Test
    void aBrokerThatLearnsOfTheDeletionFromASnapshotKeepsNoCopy() {
        String shortLog = "metadata.max.retention.bytes=1\nmetadata.log.max.record.bytes.between.snapshots=1000";
        try (var topic = new BinnedTopic(3, shortLog)) {
            topic.fill(10);
            begin(topic, Absence.CUT_OFF);
            erase(topic, NAME);
            for (int number = 0; number < 40; number++) {
                topic.cluster.operator().configure("__consumer_offsets", "delete.retention.ms", "9000000" + number);
                topic.cluster.run(50);
            }

            endAbsence(topic);

            assertThat(topic.binnedFiles()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"DOWN, false", "DOWN, true", "CUT_OFF, false", "CUT_OFF, true"})
    void anAbsentBrokerKeepsNoCopyOfErasedOldRecords(Absence absence, boolean missesDeletion) {
        try (var topic = new BinnedTopic(4, "")) {
            topic.fill(20);
            topic.cluster.run(1_500);
            if (missesDeletion) {
                begin(topic, absence);
            }
            topic.cluster.operator().configure(NAME, "retention.ms", "168");
            topic.cluster.run(4_000);
            if (!missesDeletion) {
                begin(topic, absence);
            }
            erase(topic, topic.run(topic.undeletion()));

            endAbsence(topic);

            assertThat(topic.binnedFiles()).isEmpty();
            assertThat(topic.entries()).isEmpty();
        }
    }

    @Test
    void anErasureOfOldRecordsLeavesEarlierAndLaterOnesInTheBin() {
        try (var topic = new BinnedTopic(5, "")) {
            String name = NAME + "-parts";
            createWithWholeSegments(topic, name);
            deleteBefore(topic, name, 1);
            deleteWithoutBinBefore(topic, name, 2);
            deleteBefore(topic, name, 3);
            String restored = undelete(topic, name);
            deleteBefore(topic, name, 4);

            erase(topic, restored);
            topic.cluster.hosts().forEach(SimulatedHost::kill);
            endAbsence(topic);

            for (long offset : List.of(3L, 0L)) {
                String next = undelete(topic, name);
                SortedMap<Long, String> found = topic.run(client -> client.readCommitted(next, 0));
                assertThat(found).containsOnlyKeys(offset);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErasureLeavesOldRecordsThatOnlyAnAbsentBrokerHas(boolean getsSecondReplica) {
        try (var topic = new BinnedTopic(6, "")) {
            String name = NAME + "-unreplicated";
            binRecordsOn(topic, name, List.of(1), List.of(3));
            begin(topic, Absence.DOWN);
            erase(topic, undelete(topic, name));
            if (getsSecondReplica) {
                var id = new PartitionId(name, topic.topic(name).id(), 1);
                topic.cluster.operator().moveTo(id, List.of(3, 2));
                topic.cluster.run(500);
            }

            endAbsence(topic);

            assertThat(topic.entries()).extracting(Entry::records).containsExactly(1L);
        }
    }

    @Test
    void anErasureLeavesOldRecordsWhoseReplicasWereAllAbsent() {
        try (var topic = new BinnedTopic(new ClusterPlan(Pace.HURRIED, 4, 1, Set.of()), new SplittableRandom(7))) {
            String name = NAME + "-apart";
            binRecordsOn(topic, name, List.of(1, 2), List.of(3, 4));
            topic.cluster.host(4).kill();
            begin(topic, Absence.DOWN);
            erase(topic, undelete(topic, name));

            endAbsence(topic);

            assertThat(topic.entries()).extracting(Entry::records).containsExactly(1L);
        }
    }

    @Test
    void anErasureLeavesEarlierRecordsAfterTheClocksWereSetBack() {
        try (var topic = new BinnedTopic(8, "")) {
            String name = NAME + "-parts";
            createWithWholeSegments(topic, name);
            deleteBefore(topic, name, 1);
            deleteWithoutBinBefore(topic, name, 2);
            restartWithClocksOffBy(topic, 600_000);
            deleteBefore(topic, name, 3);
            restartWithClocksOffBy(topic, 0);

            erase(topic, undelete(topic, name));
            topic.cluster.run(2_500);

            assertThat(topic.entries()).extracting(Entry::records).containsExactly(1L);
        }
    }

    /** The undelete takes the first record of a segment, and the rest of the segment goes to the bin before the erasure. */
    @Test
    void aBrokerThatWasAbsentErasesOldRecordsWhoseSegmentWasBinnedLater() {
        try (var topic = new BinnedTopic(9, "")) {
            String name = NAME + "-shared";
            topic.create(name, 1, BinnedTopic.SETTINGS);
            for (int bytes : List.of(1_000, 500, 500, 1_000)) {
                topic.run(client -> client.write(name, 0, "-".repeat(bytes), Optional.empty()));
            }
            deleteBefore(topic, name, 2);
            begin(topic, Absence.DOWN);
            String restored = undelete(topic, name);
            endAbsence(topic);
            topic.cluster.run(65_000);
            deleteBefore(topic, name, 3);

            erase(topic, restored);
            topic.cluster.run(2_500);

            assertThat(topic.entries()).extracting(Entry::records).containsExactly(1L);
            String next = undelete(topic, name);
            SortedMap<Long, String> found = topic.run(client -> client.readCommitted(next, 0));
            assertThat(found).containsOnlyKeys(2L);
        }
    }

    @Test
    void recordsThatWereDeletedWithTheBinOffStayOutAtTheNextCheckOfTheRetention() {
        try (var topic = new BinnedTopic(3, "log.retention.check.interval.ms=20000")) {
            writeThreeRecords(topic);

            deleteWithoutBinBefore(topic, NAME, 2);
            topic.cluster.run(25_000);

            assertThat(topic.binnedFiles()).isEmpty();
        }
    }

    /** The followers have not stored their start. After a lowered retention, even one that is not in sync fills its bin. */
    @Test
    void purgedRecordsStayOutWhenAFollowerDeletesThemAgainAfterAPowerFailure() {
        try (var topic = new BinnedTopic(3, "log.flush.start.offset.checkpoint.interval.ms=600000")) {
            writeThreeRecords(topic);
            deleteWithoutBinBefore(topic, NAME, 2);
            topic.cluster.operator().configure(NAME, "retention.ms", "86400000");
            topic.cluster.run(2_000);
            purgeOldRecords(topic);

            int follower = topic.topic(NAME).partition(0).leader() % 3 + 1;
            topic.cluster.host(follower).losePower();
            endAbsence(topic);

            assertThat(topic.binnedFiles()).isEmpty();
        }
    }

    @Test
    void purgeFailsUntilEachReplicaHasStoredItsStart() {
        try (var topic = new BinnedTopic(3, "log.flush.start.offset.checkpoint.interval.ms=600000")) {
            writeThreeRecords(topic);
            deleteWithoutBinBefore(topic, NAME, 2);
            int follower = topic.topic(NAME).partition(0).leader() % 3 + 1;
            SimulatedDisk disk = topic.cluster.host(follower).disk();
            disk.inject((_, path) -> path.toString().contains("log-start-offset-checkpoint")
                    ? Optional.of(new DiskFullException(path, null))
                    : Optional.empty());
            topic.cluster.log().expectFindings();

            assertThatThrownBy(() -> purgeOldRecords(topic))
                    .hasMessageContainingAll("broker " + follower, "the purge is not stored");

            disk.heal();
            purgeOldRecords(topic);
        }
    }

    private static void purgeOldRecords(BinnedTopic topic) {
        var origin = new Origin(Kind.OLD_RECORDS, NAME, topic.topic(NAME).id());
        topic.run(client -> {
            Bins.of(client.command()).purge(List.of(origin));
            return true;
        });
    }

    private static void writeThreeRecords(BinnedTopic topic) {
        for (int offset = 0; offset < 3; offset++) {
            topic.run(client -> client.write(NAME, 0, "value", Optional.empty()));
        }
    }

    private static void restartWithClocksOffBy(BinnedTopic topic, long ms) {
        topic.cluster.hosts().forEach(SimulatedHost::kill);
        topic.cluster.hosts().forEach(host -> host.clock.setOffBy(ms));
        endAbsence(topic);
    }

    /** Creates a topic with two partitions, and puts one record of each into the bin. */
    private static void binRecordsOn(BinnedTopic topic, String name, List<Integer> first, List<Integer> second) {
        var assignments = List.of(new CreateTopics.Assignment(0, first), new CreateTopics.Assignment(1, second));
        topic.cluster
                .operator()
                .submit(new CreateTopics(
                        List.of(new CreateTopics.NewTopic(name, -1, (short) -1, assignments, Map.of())), false));
        for (int partition : List.of(0, 1)) {
            topic.run(client -> client.write(name, partition, "value", Optional.empty()));
            topic.run(topic.deletionBefore(name, partition, 1));
        }
        topic.cluster.run(2_500);
    }

    /** Creates a topic with four records, each in a segment of its own. */
    private static void createWithWholeSegments(BinnedTopic topic, String name) {
        topic.create(name, 1, BinnedTopic.SETTINGS);
        for (int offset = 0; offset < 4; offset++) {
            topic.run(client -> client.write(name, 0, "-".repeat(1_000), Optional.empty()));
        }
    }

    private static void deleteWithoutBinBefore(BinnedTopic topic, String name, long offset) {
        topic.cluster.operator().configure(name, "ottla.bin.enable", "false");
        topic.cluster.run(500);
        deleteBefore(topic, name, offset);
        topic.cluster.operator().configure(name, "ottla.bin.enable", "true");
        topic.cluster.run(500);
    }

    private static void deleteBefore(BinnedTopic topic, String name, long offset) {
        topic.run(topic.deletionBefore(name, 0, offset));
        topic.cluster.run(2_500);
    }

    /** Returns the new topic's name. */
    private static String undelete(BinnedTopic topic, String name) {
        return topic.run(client -> {
            Plan plan = topic.undeleteOf(client).plan(Wish.of(name));
            topic.undeleteOf(client).run(plan);
            return plan.name();
        });
    }

    private static void erase(BinnedTopic topic, String name) {
        topic.cluster.operator().configure(name, "ottla.bin.enable", "false");
        topic.cluster.run(500);
        topic.delete(name);
    }

    private static void endAbsence(BinnedTopic topic) {
        topic.cluster.network().mend();
        topic.heal(NAME);
        topic.cluster.run(5_000);
    }

    private static void begin(BinnedTopic topic, Absence absence) {
        switch (absence) {
            case DOWN -> topic.cluster.host(3).kill();
            case CUT_OFF -> topic.cluster.network().separate(List.of(3, -3), List.of(1, -1, 2, -2));
        }
        topic.cluster.run(8_000);
    }

    /** A user who finds the bin empty after the kill has no reason to repeat the purge. */
    @Test
    void aLogThatAKilledPurgeHasTakenOutOfTheBinStaysOutAfterAPowerFailure() {
        int emptied = 0;
        for (int run = 0; run < 60; run++) {
            var layout = new ClusterPlan(Pace.HURRIED, 1, 1, Set.of());
            try (var topic = new BinnedTopic(layout, new SplittableRandom(run))) {
                topic.create("single", 1, Map.of());
                topic.run(client -> client.write("single", 0, "value", Optional.empty()));
                topic.delete("single");
                SimulatedHost host = topic.cluster.host(1);
                purgeUpTo(topic, host, 1 + run / 10);
                startWithDelayedDeletions(topic, host);
                if (topic.entries().isEmpty()) {
                    emptied++;

                    host.losePower();
                    topic.heal(NAME);

                    assertThat(topic.entries()).as("run %d", run).isEmpty();
                }
            }
        }
        assertThat(emptied).isPositive();
    }

    private static void purgeUpTo(BinnedTopic topic, SimulatedHost host, int operations) {
        List<Origin> origins = topic.entries().stream().map(Entry::origin).toList();
        host.disk().crashIn(host.disk().operations() + operations);
        SimulatedCommand purge = topic.begin(
                client -> {
                    Bins.of(client.command()).purge(origins);
                    return true;
                },
                new ArrayList<>());
        topic.cluster.runUntil("the purge ends", 60_000, purge::isOver);
        host.kill();
    }

    /** A large log takes minutes to delete. Here, a shortage holds its files up. */
    private static void startWithDelayedDeletions(BinnedTopic topic, SimulatedHost host) {
        host.start();
        host.disk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.DELETE
                                && path.toString().contains("-delete")
                        ? Optional.of(new DiskFullException(path, null))
                        : Optional.empty());
        topic.cluster.log().expectFindings();
        topic.heal(NAME);
    }
}
