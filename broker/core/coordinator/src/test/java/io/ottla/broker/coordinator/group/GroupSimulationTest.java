package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests groups under faults. Members of both protocols crash, lag, repeat requests and lose answers, and the
 * coordinator moves at any time. After each event, no partition has two owners, no epoch has decreased, and the log
 * restores the state. Once all is quiet, each partition has an owner.
 */
@Guarantee("one-owner")
class GroupSimulationTest {
    private static final int PARTITIONS = 7;
    private static final int STEPS = 250;
    private static final List<String> GROUPS = List.of("classic", "consumer", "mixed");

    @Test
    @Seeded(500)
    void eachPartitionHasExactlyOneOwner(Seeds seeds) {
        seeds.forEach(GroupSimulationTest::simulate);
    }

    private static void simulate(long seed) {
        Simulation simulation = new Simulation(seed);
        for (int step = 0; step < STEPS; step++) {
            simulation.step();
        }
        simulation.quieten();
    }

    private static final class Simulation {
        private final Random random;
        private final MachineRun run;
        private final GroupChecks checks;
        private final List<SimulatedMember> members = new ArrayList<>();
        private final Uuid topicId;
        private long committed = -1;

        private Simulation(long seed) {
            this.random = new Random(seed);
            this.run = new MachineRun(seed);
            this.checks = new GroupChecks(run, GROUPS);
            this.topicId = run.createTopic("topic", PARTITIONS);
            for (int i = 0; i < 3; i++) {
                members.add(new ClassicSimulatedMember(run, "classic", "topic", PARTITIONS));
                members.add(new ConsumerSimulatedMember(run, "consumer", "topic", "consumer " + i));
            }
            members.add(new ClassicSimulatedMember(run, "mixed", "topic", PARTITIONS));
            members.add(new ClassicSimulatedMember(run, "mixed", "topic", PARTITIONS));
            members.add(new ConsumerSimulatedMember(run, "mixed", "topic", "mixed"));
        }

        private void step() {
            SimulatedMember member = members.get(random.nextInt(members.size()));
            switch (random.nextInt(40)) {
                case 0 -> run.restart();
                case 1 -> member.crash();
                case 2 -> member.leave();
                case 3 -> member.loseNextAnswer();
                case 4, 5 -> member.repeat();
                case 6 -> commit();
                case 7 -> run.advance(random.nextInt(30_000));
                case 8, 9, 10, 11 -> run.advance(random.nextInt(2_000));
                default -> member.step();
            }
            checks.check();
            assertThat(fetched()).isEqualTo(committed);
        }

        /** Commits an offset for a group without members. */
        private void commit() {
            committed++;
            run.ask(
                    10,
                    new OffsetCommitRequest()
                            .groupId("outsiders")
                            .topics(List.of(new OffsetCommitRequest.OffsetCommitRequestTopic()
                                    .name("topic")
                                    .topicId(topicId)
                                    .partitions(List.of(new OffsetCommitRequest.OffsetCommitRequestPartition()
                                            .partitionIndex(0)
                                            .committedOffset(committed))))));
        }

        private long fetched() {
            OffsetFetchRequest request = new OffsetFetchRequest()
                    .groups(List.of(new OffsetFetchRequest.OffsetFetchRequestGroup()
                            .groupId("outsiders")
                            .topics(List.of(new OffsetFetchRequest.OffsetFetchRequestTopics()
                                    .name("topic")
                                    .topicId(topicId)
                                    .partitionIndexes(List.of(0))))));
            return ((OffsetFetchResponse) run.ask(10, request))
                    .groups()
                    .getFirst()
                    .topics()
                    .getFirst()
                    .partitions()
                    .getFirst()
                    .committedOffset();
        }

        /** Ends all faults, and checks that each partition gets an owner. */
        private void quieten() {
            for (int round = 0; round < 120; round++) {
                members.forEach(SimulatedMember::step);
                run.advance(1_000);
            }
            checks.checkAfterMuchHasHappened();
            List<Integer> all = IntStream.range(0, PARTITIONS).boxed().toList();
            for (String groupId : GROUPS) {
                assertThat(checks.owned(groupId)).as("owned in %s", groupId).containsExactlyInAnyOrderElementsOf(all);
            }
        }
    }
}
