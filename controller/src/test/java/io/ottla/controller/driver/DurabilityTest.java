package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.controller.CommandReply;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.record.ControlRecords;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that acknowledged commands survive a power failure at any moment. */
@Tag("full")
final class DurabilityTest {

    /** The power fails at the very moment of the reply. The next disk operation then throws {@link SimulatedCrash}. */
    @RepeatedTest(20)
    void aReplyIsSentAfterTheSync(RepetitionInfo repetition) throws IOException {
        Harness harness = new Harness(repetition.getCurrentRepetition()).open();
        harness.startBroker();
        List<SimulatedDisk> found = new ArrayList<>();
        harness.loop().submit(Harness.topic("t", 3), new CommandReply<List<CreateTopics.Outcome>>() {
            @Override
            public void done(List<CreateTopics.Outcome> reply) {
                found.add(harness.disk.afterPowerLoss());
            }

            @Override
            public void refused(ApiError error) {
                throw new AssertionError("refused: " + error);
            }
        });
        try {
            harness.turn();
        } catch (SimulatedCrash expected) {
            assertThat(found).hasSize(1);
        }

        harness.disk = found.get(0);
        harness.open();
        assertThat(harness.image().topics().topic("t").partitions()).hasSize(3);
    }

    @RepeatedTest(10)
    void recordsFoundAfterAKillSurviveAPowerFailure(RepetitionInfo repetition) throws IOException {
        Harness harness = new Harness(repetition.getCurrentRepetition()).open();
        harness.disk = harness.disk.afterKill();
        MetadataLog log = openLog(harness);
        ControlRecords records = new ControlRecords(log.nextOffset(), 2, harness.nowMs);
        log.stage(records.leaderChange(1, List.of(1), List.of(1)).build(), 2, harness.nowMs);
        log.write();
        if (repetition.getCurrentRepetition() % 2 == 0) {
            harness.disk.writeback().failSyncs(Harness.FOLDER);
            assertThatThrownBy(log::sync).hasMessageContaining("fsync has failed");
        }

        harness.disk = harness.disk.afterKill();
        assertThat(openLog(harness).nextOffset()).isEqualTo(log.nextOffset());
        harness.disk = harness.disk.afterPowerLoss();
        assertThat(openLog(harness).nextOffset()).isEqualTo(log.nextOffset());
    }

    private static MetadataLog openLog(Harness harness) throws IOException {
        return MetadataLog.open(
                harness.disk, new MetadataFolder(Harness.FOLDER), harness.log, new Random(1), harness.nowMs);
    }

    @RepeatedTest(20)
    void listenersSeeSyncedRecordsOnly(RepetitionInfo repetition) throws IOException {
        Harness harness = new Harness(repetition.getCurrentRepetition()).open();
        harness.startBroker();
        List<SimulatedDisk> found = new ArrayList<>();
        harness.loop().addListener((before, after, delta) -> {
            if (after.topics().topic("t") != null && found.isEmpty()) {
                found.add(harness.disk.afterPowerLoss());
            }
        });
        harness.submit(Harness.topic("t", 1));
        try {
            harness.turn();
        } catch (SimulatedCrash expected) {
            assertThat(found).hasSize(1);
        }

        harness.disk = found.get(0);
        assertThat(harness.open().image().topics().topic("t")).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void acknowledgedTopicsSurviveAPowerFailureInAnyDiskOperation(long seed) throws IOException {
        long operations = operationsOfScenario(seed);
        assertThat(operations).isGreaterThan(30);
        for (long at = 1; at <= operations; at++) {
            Harness harness = new Harness(seed);
            Set<String> answered = new TreeSet<>();
            harness.disk.crashIn(at);
            try {
                run(harness, answered);
            } catch (SimulatedCrash expected) {
                // The crash that the test asked for.
            }
            harness.losePowerAndOpen();
            assertThat(harness.image().topics().byName().keySet())
                    .as("seed %d, power failure in operation %d", seed, at)
                    .containsAll(answered);
            harness.startBroker();
            harness.call(Harness.topic("afterwards", 1));
            assertThat(harness.image().topics().topic("afterwards")).isNotNull();
        }
    }

    /**
     * A burst is the work of one turn, here four new topics. The log may begin a new segment within the burst. A power
     * failure may then spare the new segment, but destroy records of the segment before it.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aBurstOverTwoSegmentsMayBeLostInPart(long seed) throws IOException {
        for (long at = 1; at <= 60; at++) {
            Harness harness = new Harness(seed);
            harness.log = new ControllerSettings.Log(1_280, Long.MAX_VALUE, -1, -1);
            harness.open();
            harness.startBroker();
            harness.disk.crashIn(harness.disk.operations() + at);
            try {
                for (int burst = 0; burst < 5; burst++) {
                    for (int index = 0; index < 4; index++) {
                        harness.submit(Harness.topic("topic-" + burst + "-" + index, 2));
                    }
                    harness.turn();
                }
            } catch (SimulatedCrash expected) {
                // The crash that the test asked for.
            }
            harness.losePowerAndOpen();
            assertThat(harness.image())
                    .as("seed %d, power failure in operation %d", seed, at)
                    .isEqualTo(harness.replayed());
            int index = 0;
            while (harness.image().topics().topic("topic-" + index / 4 + "-" + index % 4) != null) {
                index++;
            }
            assertThat(harness.image().topics().byName())
                    .as("topics, without a gap")
                    .hasSize(index);
        }
    }

    private static long operationsOfScenario(long seed) throws IOException {
        Harness harness = new Harness(seed);
        run(harness, new TreeSet<>());
        return harness.disk.operations();
    }

    private static void run(Harness harness, Set<String> answered) throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(700, 0);
        harness.log = new ControllerSettings.Log(1_280, Long.MAX_VALUE, 3_000, -1);
        harness.open();
        harness.startBroker();
        for (int index = 0; index < 8; index++) {
            harness.call(Harness.topic("topic-" + index, 2));
            answered.add("topic-" + index);
        }
    }
}
