package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.streams.task.TaskRole;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Threads of a streams group join, leave, crash and lose answers, while topics, settings and the coordinator change.
 * After each step, no task runs twice, and the log restores the group, also when compacted. Once all is quiet, each
 * task has its owner and its standbys, and each thread knows where to query it.
 */
@Guarantee("one-owner")
class StreamsSimulationTest {
    private static final int STEPS = 150;
    private static final int THREADS = 6;
    private static final int PROCESSES = 3;

    @Test
    @Seeded(60)
    void eachTaskHasOneOwnerAndItsStandbys(Seeds seeds) {
        seeds.forEach(seed -> {
            Simulation simulation = new Simulation(seed);
            for (int step = 0; step < STEPS; step++) {
                simulation.step();
                simulation.checkOwners();
                simulation.checkReplay();
            }
            simulation.quieten();
        });
    }

    private static final class Simulation {
        private final Random random;
        private final StreamsScene scene = new StreamsScene();
        private final StreamsThread[] threads = new StreamsThread[THREADS];
        private final List<Uuid> topicIds = new ArrayList<>();
        private int tasks;
        private int standbys;
        private int starts;

        Simulation(long seed) {
            random = new Random(seed);
            scene.configure("assignment.interval.ms", random.nextInt(2) + "000");
            scene.configure("initial.rebalance.delay.ms", random.nextInt(2) + "000");
            replaceTopics();
            changeStandbys();
            IntStream.range(0, THREADS).forEach(this::start);
        }

        /** Starts a thread in any process. The first two are static members. */
        private void start(int slot) {
            threads[slot] = new StreamsThread(
                    scene, "m" + starts++, "p" + random.nextInt(PROCESSES), slot < 2 ? "i" + slot : null);
        }

        private void replaceTopics() {
            topicIds.forEach(scene.run::deleteTopic);
            topicIds.clear();
            tasks = 1 + random.nextInt(9);
            Stream.of("input", "changelog").forEach(topic -> topicIds.add(scene.run.createTopic(topic, tasks)));
        }

        private void changeStandbys() {
            standbys = random.nextInt(3);
            scene.configure("num.standby.replicas", Integer.toString(standbys));
        }

        void step() {
            int slot = random.nextInt(THREADS);
            switch (random.nextInt(40)) {
                case 0 -> start(slot);
                case 1, 2, 3 -> {
                    threads[slot].leave();
                    start(slot);
                }
                case 4 -> scene.run.restart();
                case 5 -> replaceTopics();
                case 6 -> changeStandbys();
                case 7, 8, 9, 10 -> threads[slot].beatAndLoseAnswer();
                case 11, 12, 13, 14 -> scene.run.advance(random.nextInt(8_000));
                default ->
                    assertThat(ErrorCode.forCode(threads[slot].beat().errorCode()))
                            .isIn(
                                    ErrorCode.NONE,
                                    ErrorCode.UNKNOWN_MEMBER_ID,
                                    ErrorCode.FENCED_MEMBER_EPOCH,
                                    ErrorCode.UNRELEASED_INSTANCE_ID);
            }
        }

        /** A thread whose session has ended may still run its tasks, but can commit nothing. */
        void checkOwners() {
            List<String> members = scene.memberIds();
            List<String> claims = new ArrayList<>();
            for (StreamsThread thread : threads) {
                if (members.contains(thread.memberId)) {
                    thread.tasks.in(TaskRole.ACTIVE).forEach(task -> claims.add(task + " active"));
                    thread.tasks.roles().keySet().forEach(task -> claims.add(task + " in " + thread.processId));
                }
            }
            assertThat(claims).doesNotHaveDuplicates();
        }

        void checkReplay() {
            assertThat(scene.describe(scene.run.reader())).isEqualTo(scene.describe());
            if (random.nextInt(20) == 0) {
                compact(random.nextInt(scene.run.log.size() + 1));
            }
        }

        /** Compacts the start of the log, and moves the coordinator. */
        private void compact(int end) {
            var before = scene.describe();
            List<CoordinatorRecord> start = scene.run.log.subList(0, end);
            LinkedHashMap<ApiMessage, CoordinatorRecord> newest = new LinkedHashMap<>();
            start.forEach(each -> newest.putLast(each.key(), each));
            start.clear();
            start.addAll(newest.values());
            scene.run.restart();
            assertThat(scene.describe()).isEqualTo(before);
        }

        void quieten() {
            for (int round = 0; round < 20; round++) {
                scene.run.advance(5_000);
                Stream.of(threads).forEach(StreamsThread::beat);
                checkOwners();
            }
            assertThat(scene.describe().groupState()).isEqualTo("Stable");
            Map<Integer, String> owners = new TreeMap<>();
            Stream.of(threads)
                    .forEach(thread -> thread.partitions(TaskRole.ACTIVE)
                            .forEach(partition -> owners.put(partition, thread.processId)));
            assertThat(owners).hasSize(tasks);
            assertThat(threads).allSatisfy(thread -> assertThat(thread.routes).isEqualTo(owners));
            int processes = (int) Stream.of(threads)
                    .map(thread -> thread.processId)
                    .distinct()
                    .count();
            assertThat(Stream.of(threads).flatMap(thread -> thread.tasks.in(TaskRole.STANDBY).stream()))
                    .hasSize(tasks * Math.min(standbys, processes - 1));
        }
    }
}
