package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that a compacted log restores the same groups and offsets as the whole log. */
class CompactedLogTest {
    private static final int STEPS = 300;
    private static final List<String> GROUPS = List.of("classic", "consumer", "mixed");

    @Test
    @Seeded(40)
    void aCompactedLogRestoresTheSameState(Seeds seeds) {
        seeds.forEach(CompactedLogTest::simulate);
    }

    private static void simulate(long seed) {
        Random random = new Random(seed);
        MachineRun run = new MachineRun(seed);
        GroupChecks checks = new GroupChecks(run, GROUPS);
        Uuid other = run.createTopic("other", 3);
        run.createTopic("topic", 5);
        List<SimulatedMember> members = new ArrayList<>();
        for (String group : GROUPS) {
            if (!group.equals("consumer")) {
                members.add(new ClassicSimulatedMember(run, group, "topic", 5));
                members.add(new ClassicSimulatedMember(run, group, "topic", 5));
            }
            if (!group.equals("classic")) {
                members.add(new ConsumerSimulatedMember(run, group, "topic", "one"));
                members.add(new ConsumerSimulatedMember(run, group, "other", "two"));
            }
        }
        for (int step = 0; step < STEPS; step++) {
            SimulatedMember member = members.get(random.nextInt(members.size()));
            switch (random.nextInt(24)) {
                case 0 -> run.restart();
                case 1 -> member.crash();
                case 2 -> member.leave();
                case 3 -> run.advance(random.nextInt(60_000));
                case 4, 5, 6 -> run.advance(random.nextInt(3_000));
                case 7 -> {
                    if (random.nextInt(8) == 0) {
                        run.advance(MachineRun.RETENTION_MS + MachineRun.RETENTION_CHECK_MS);
                    }
                }
                default -> member.step();
            }
            if (step == STEPS / 2) {
                run.deleteTopic(other);
            }
            if (random.nextInt(12) == 0) {
                int compactedTo = random.nextInt(run.log.size() + 1);
                List<CoordinatorRecord> left = compacted(run.log, compactedTo, random.nextInt(compactedTo + 1));
                assertThat(checks.visible(run.reading(left)))
                        .as("step %d, compacted to %d", step, compactedTo)
                        .isEqualTo(checks.visible(run.reading(run.log)));
            }
        }
    }

    /**
     * Compacts the first {@code count} records of a log: keeps only the last record of each key. Drops the tombstones
     * among the first {@code oldTombstones} records.
     */
    private static List<CoordinatorRecord> compacted(List<CoordinatorRecord> log, int count, int oldTombstones) {
        Map<Object, Integer> last = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            last.put(log.get(i).key(), i);
        }
        List<CoordinatorRecord> left = new ArrayList<>();
        for (int i = 0; i < log.size(); i++) {
            CoordinatorRecord record = log.get(i);
            boolean isOvertaken = i < count && last.get(record.key()) != i;
            boolean isOldTombstone = i < oldTombstones && record.value().isEmpty();
            if (!isOvertaken && !isOldTombstone) {
                left.add(record);
            }
        }
        return left;
    }
}
