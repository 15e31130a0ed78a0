package io.ottla.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs simulated quorums of several sizes through faults. These rules must hold:
 *
 * <ul>
 *   <li>An epoch never has two leaders.
 *   <li>Members agree on all committed records.
 *   <li>A new leader has all committed records. If most voters lose their disks, it has those of the best log left.
 *   <li>Within a minute after the faults, the quorum commits again, and all members know the current voters.
 * </ul>
 */
@Guarantee("durable-metadata")
final class QuorumSimulationTest {
    private static final int STEPS = 1_000;

    @ParameterizedTest
    @CsvSource({"2, 0", "3, 0", "5, 0", "1, 2", "3, 2", "4, 1"})
    @Seeded(1_000)
    void membersAgreeWhateverFails(int voters, int observers, Seeds seeds) {
        LongAdder committed = new LongAdder();
        LongAdder elections = new LongAdder();
        Set<Scenario> scenarios = EnumSet.noneOf(Scenario.class);
        seeds.forEach(seed -> {
            CommittedLog log = run(seed, voters, observers);
            committed.add(log.size());
            elections.add(log.elections());
            scenarios.addAll(log.scenarios());
        });
        if (seeds.areMany()) {
            long count = seeds.count();
            assertThat(committed.sum()).as("committed records").isGreaterThan(4 * count);
            assertThat(elections.sum()).as("elections").isGreaterThan(count);
            assertThat(scenarios).containsAll(expected(voters, observers));
        }
    }

    private static Set<Scenario> expected(int voters, int observers) {
        Set<Scenario> expected = EnumSet.of(
                Scenario.A_LEADER_LOSES_POWER_AND_RESTARTS_AT_ONCE,
                Scenario.A_LEADER_DIES_BEFORE_OTHERS_HAVE_ITS_RECORDS);
        if (voters + observers > 2) {
            // With two voters, a record is committed only when both have it. So neither ever needs a snapshot from the
            // other.
            expected.add(Scenario.A_SNAPSHOT_IS_DELETED_WHILE_IT_IS_FETCHED);
        }
        if (observers == 0) {
            expected.add(Scenario.MOST_VOTERS_LOSE_THEIR_DISKS);
            expected.add(Scenario.A_VOTER_LOSES_ITS_DISK);
        }
        if (observers > 0) {
            expected.add(Scenario.A_LEADER_DIES_WHILE_VOTERS_CHANGE);
        }
        return expected;
    }

    private static CommittedLog run(long seed, int voters, int observers) {
        QuorumSimulation simulation = new QuorumSimulation(seed, voters, observers);
        for (int step = 0; step < STEPS; step++) {
            simulation.step();
        }
        simulation.heal();
        return simulation.committed();
    }
}
