package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.UpdateFeatures;
import io.ottla.controller.decide.UpdateFeatures.Update;
import io.ottla.controller.raft.Scenario;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs clusters of whole controllers, with their logs and disks, through faults. These rules hold at any time:
 *
 * <ul>
 *   <li>An epoch has at most one leader.
 *   <li>Only committed records are published.
 *   <li>All nodes have the same image at the same offset.
 *   <li>Acknowledged topics stay.
 * </ul>
 *
 * <p>After the faults, topics can be created again within a minute.
 */
final class ControllerSimulationTest {
    private static final int STEPS = 2_000;

    @ParameterizedTest
    @CsvSource({"2, 0", "3, 0", "1, 2", "3, 1"})
    @Seeded(250)
    void controllersAgreeWhateverFails(int voters, int observers, Seeds seeds) {
        LongAdder acknowledged = new LongAdder();
        LongAdder elections = new LongAdder();
        LongAdder voterSets = new LongAdder();
        Set<Scenario> scenarios = EnumSet.noneOf(Scenario.class);
        seeds.forEach(seed -> {
            PublishedImages published = run(seed, voters, observers);
            acknowledged.add(published.acknowledgements());
            elections.add(published.elections());
            voterSets.add(published.voterSets());
            scenarios.addAll(published.scenarios());
        });
        if (seeds.areMany()) {
            long count = seeds.count();
            assertThat(acknowledged.sum()).as("acknowledged topics").isGreaterThan(2 * count);
            assertThat(elections.sum()).as("elections").isGreaterThan(count);
            // Each run begins with a set of voters, and most runs change it once or twice.
            assertThat(voterSets.sum()).as("sets of voters").isGreaterThan(observers > 0 ? 3 * count / 2 : -1);
            assertThat(scenarios).containsAll(expected(voters, observers));
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "3, 1", "5, 1"})
    @Seeded(20)
    void oneSurvivorKeepsItsTopicsWhicheverDisksAreEmptied(int voters, int kraftVersion, Seeds seeds) {
        seeds.forEach(seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            ControllerSimulation simulation = new ControllerSimulation(seed, voters, 0, kraftVersion);
            simulation.keepVoters();
            simulation.heal();
            simulation.resumeFaults();
            int survivor = 1 + random.nextInt(voters);
            for (int step = 1; step < STEPS; step++) {
                simulation.step();
                if (step % (STEPS / 3) == STEPS / 6) {
                    simulation.formatAgain(IntStream.rangeClosed(1, voters)
                            .filter(id -> id != survivor && random.nextInt(3) > 0)
                            .boxed()
                            .toList());
                }
            }
            simulation.heal();
        });
    }

    /** Raising {@code kraft.version} to 1 makes the first voter dynamic. Only then can others join. */
    @Test
    void aSecondVoterCanJoinAfterTheFirstBecameDynamic() throws IOException {
        ControllerSimulation simulation = new ControllerSimulation(1, 1, 1, 0);
        simulation.heal();
        Update update = new Update("kraft.version", (short) 1, UpdateFeatures.UpgradeType.UPGRADE);
        simulation.call(new UpdateFeatures(List.of(update), false));

        simulation.changeVoter(2);
        simulation.heal();

        assertThat(simulation.published().voterIds()).containsExactly(1, 2);
    }

    private static Set<Scenario> expected(int voters, int observers) {
        Set<Scenario> expected = EnumSet.of(
                Scenario.A_LEADER_LOSES_POWER_AND_RESTARTS_AT_ONCE,
                Scenario.A_LEADER_DECIDES_AFTER_IT_WAS_REPLACED,
                Scenario.A_DISK_IS_FULL);
        if (voters + observers > 2) {
            // With two voters, a record is committed only when both have it. So neither ever needs a snapshot from the
            // other.
            expected.add(Scenario.A_SNAPSHOT_IS_DELETED_WHILE_IT_IS_FETCHED);
        }
        if (voters > 2 && observers == 0) {
            expected.add(Scenario.A_VOTER_LOSES_ITS_DISK);
        }
        if (observers > 0) {
            expected.add(Scenario.A_LEADER_DIES_WHILE_VOTERS_CHANGE);
        }
        return expected;
    }

    private static PublishedImages run(long seed, int voters, int observers) throws IOException {
        ControllerSimulation simulation =
                new ControllerSimulation(seed, voters, observers, observers > 0 ? 1 : (int) (seed % 2));
        if (seed % 3 == 0) {
            simulation.letNodesJoin();
        }
        for (int step = 0; step < STEPS; step++) {
            simulation.step();
        }
        simulation.heal();
        simulation.published().checkReturns();
        return simulation.published();
    }
}
