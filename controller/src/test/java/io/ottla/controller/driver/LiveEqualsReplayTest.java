package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.Controller;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.UpdateFeatures;
import io.ottla.controller.image.ClusterImage;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Runs random commands. The controller's image must equal the image that a replay of its log gives. */
final class LiveEqualsReplayTest {
    private static final int BURSTS = 120;
    private static final UpdateFeatures.Update KRAFT_VERSION_1 =
            new UpdateFeatures.Update("kraft.version", (short) 1, UpdateFeatures.UpgradeType.UPGRADE);

    @Test
    @Seeded(8)
    void liveImageEqualsReplayAfterEveryBurst(Seeds seeds) {
        seeds.forEach(seed -> {
            Harness harness = new Harness(seed).open();
            RandomCommands commands = new RandomCommands(seed);
            Random random = new Random(seed);
            List<String> history = new ArrayList<>();
            for (int burst = 0; burst < BURSTS; burst++) {
                List<Harness.Answer<?>> answers = new ArrayList<>();
                for (int count = random.nextInt(4); count >= 0; count--) {
                    var command = commands.next(harness.image());
                    history.add(command.toString());
                    answers.add(harness.submit(command));
                }
                harness.turn();
                harness.nowMs += random.nextInt(3_000);

                assertThat(harness.image())
                        .as("seed %d, burst %d, history %s", seed, burst, history)
                        .isEqualTo(harness.replayed());
                assertThat(answers)
                        .allSatisfy(answer -> assertThat(answer.count).isEqualTo(1));
            }
            assertThat(harness.fatal).isEmpty();
        });
    }

    @Test
    @Seeded(8)
    void imageIsTheSameAfterEveryRestart(Seeds seeds) {
        seeds.forEach(seed -> {
            Harness harness = new Harness(seed);
            // These limits are so small that the log rolls and snapshots are written during the test.
            harness.snapshots = new ControllerSettings.Snapshots(2_000, 0);
            harness.log = new ControllerSettings.Log(4_096, Long.MAX_VALUE, 20_000, -1);
            if (seed % 2 == 0) {
                // The static voters move into the log in the round that raises kraft.version.
                harness.voters = List.of(new ControllerSettings.Voter(Harness.NODE, "localhost", 9093));
            }
            harness.open();
            RandomCommands commands = new RandomCommands(seed);
            Random random = new Random(seed);
            for (int round = 0; round < 15; round++) {
                for (int count = random.nextInt(25); count >= 0; count--) {
                    harness.submit(commands.next(harness.image()));
                    harness.turn();
                    harness.nowMs += random.nextInt(1_000);
                }
                if (round == 5) {
                    harness.call(new UpdateFeatures(List.of(KRAFT_VERSION_1), false));
                }
                ClusterImage before = harness.image();
                List<Object> quorum = quorum(harness.loop());
                if (random.nextBoolean()) {
                    harness.killAndOpen();
                } else {
                    harness.losePowerAndOpen();
                }
                assertThat(withoutOffsetAndControllers(harness.image()))
                        .as("seed %d, round %d", seed, round)
                        .isEqualTo(withoutOffsetAndControllers(before));
                assertThat(quorum(harness.loop()))
                        .as("seed %d, round %d", seed, round)
                        .isEqualTo(quorum);
            }
            assertThat(harness.fatal).isEmpty();
        });
    }

    /** The levels of the features, including {@code kraft.version}, and the voters. */
    private static List<Object> quorum(Controller controller) {
        return List.of(
                controller.finalizedFeatures(),
                controller.quorum().voters().stream()
                        .map(voter -> List.of(voter.id(), voter.directoryId(), voter.endpoints()))
                        .toList());
    }

    /**
     * The parts of the image that a restart leaves unchanged. Each restart appends records and registers the controller
     * again.
     */
    private static List<Object> withoutOffsetAndControllers(ClusterImage image) {
        return List.of(
                image.features(),
                image.nodes().brokers(),
                image.topics(),
                image.configs(),
                image.nextProducerId(),
                image.quotas(),
                image.security());
    }
}
