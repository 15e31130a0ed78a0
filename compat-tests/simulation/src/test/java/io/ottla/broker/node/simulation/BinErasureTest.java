package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Entry;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
            topic.cluster.operator().configure(NAME, "ottla.bin.enable", "false");
            topic.cluster.run(500);
            topic.delete(NAME);

            topic.cluster.network().mend();
            topic.heal(NAME);
            topic.cluster.run(5_000);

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
