package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreatePartitions;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.TeamLedger;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Two clients race for a team's last partitions while the active controller fails. Each sends its requests to any node,
 * also to a controller that has been replaced, and does not wait for the answers.
 */
final class TeamRaceTest {
    private static final int VOTERS = 3;
    private static final int LIMIT = 24;
    private static final Team TEAM =
            new Team("pay.", "payments", OptionalInt.of(LIMIT), OptionalLong.empty(), OptionalInt.empty());

    private final LongAdder refusals = new LongAdder();
    private final LongAdder doubts = new LongAdder();

    @Test
    @Seeded(500)
    void theLimitHoldsThroughAFailoverAndARefusalChangesNothing(Seeds seeds) {
        seeds.forEach(seed -> new Race(seed).run());

        assertThat(refusals.sum()).as("requests that met the limit").isPositive();
        if (seeds.areMany()) {
            assertThat(doubts.sum())
                    .as("changes that were made, although their controller could not tell so")
                    .isPositive();
        }
    }

    private final class Race {
        private final ControllerSimulation simulation;
        private final SplittableRandom random;

        private final List<String> asked = new ArrayList<>();
        private final Set<String> created = new HashSet<>();
        private final Set<String> refused = new HashSet<>();

        /** The highest count of partitions that the second client has been granted for its topic. */
        private int grownTo = 1;

        Race(long seed) throws IOException {
            simulation = new ControllerSimulation(seed, VOTERS, 0, (int) (seed % 2));
            random = new SplittableRandom(seed);
        }

        void run() throws IOException {
            simulation.heal();
            Map<String, IncrementalAlterConfigs.Change> team =
                    Map.of(TEAM.key(), new IncrementalAlterConfigs.Set(TEAM.value()));
            simulation.call(new IncrementalAlterConfigs(Map.of(ConfigResource.CLUSTER_DEFAULT, team), false));
            simulation.call(Harness.topic("pay.grown", 1));
            int leader = simulation.leader().id();
            simulation.resumeFaults();

            int failingRound = random.nextInt(8);
            for (int round = 0; round < 60; round++) {
                askAll(1 + random.nextInt(3));
                if (round == failingRound) {
                    fail(leader);
                }
                simulation.runFor(1 + random.nextInt(round <= failingRound ? 100 : 400));
                running().forEach(node -> assertThat(useAt(node)).isLessThanOrEqualTo(LIMIT));
            }
            simulation.heal();
            checkEnd();
        }

        private void fail(int id) throws IOException {
            // The last decisions may have reached no other voter, some, or all.
            simulation.runFor(random.nextInt(60));
            switch (random.nextInt(3)) {
                case 0 -> simulation.node(id).kill(random.nextBoolean());
                case 1 -> simulation.node(id).crashSoon();
                default -> simulation.isolate(id);
            }
        }

        private void askAll(int partitions) {
            for (SimulatedController node : running()) {
                create(node, partitions);
                TopicImage grown = node.loop().image().topics().topic("pay.grown");
                if (grown != null) {
                    grow(node, grown.partitions().size() + partitions);
                }
            }
        }

        private void create(SimulatedController node, int partitions) {
            String name = "pay." + asked.size();
            asked.add(name);
            node.loop().submit(Harness.topic(name, partitions), onAnswer(outcomes -> {
                if (outcomes.getFirst() instanceof CreateTopics.Failed failed) {
                    refused.add(name);
                    refusals.add(TeamLedger.isRefusal(failed.error().message()) ? 1 : 0);
                } else {
                    created.add(name);
                }
            }));
        }

        private void grow(SimulatedController node, int count) {
            var growth = new CreatePartitions.Growth("pay.grown", count, Optional.empty());
            node.loop().submit(new CreatePartitions(List.of(growth), false), onAnswer(outcomes -> {
                if (outcomes.getFirst().error().isEmpty()) {
                    grownTo = Math.max(grownTo, count);
                }
            }));
        }

        private void checkEnd() throws IOException {
            TopicsImage topics = simulation.leader().loop().image().topics();
            Set<String> present = topics.byName().keySet();
            assertThat(present).containsAll(created).noneMatch(refused::contains);
            assertThat(topics.topic("pay.grown").partitions().size()).isGreaterThanOrEqualTo(grownTo);
            doubts.add(asked.stream()
                    .filter(name -> present.contains(name) && !created.contains(name))
                    .count());

            // Requests that were lost with a controller hold no part of the limit.
            int left = LIMIT - useAt(simulation.leader());
            if (left > 0) {
                assertThat(simulation.call(Harness.topic("pay.rest", left)).reply)
                        .singleElement()
                        .isInstanceOf(CreateTopics.Created.class);
            }
            assertThat(simulation.call(Harness.topic("pay.more", 1)).reply)
                    .singleElement()
                    .isInstanceOf(CreateTopics.Failed.class);
            assertThat(useAt(simulation.leader())).isEqualTo(LIMIT);
        }

        private List<SimulatedController> running() {
            return IntStream.rangeClosed(1, VOTERS)
                    .mapToObj(simulation::node)
                    .filter(SimulatedController::isUp)
                    .toList();
        }
    }

    private static int useAt(SimulatedController node) {
        return node.loop().image().topics().all().stream()
                .filter(topic -> topic.name().startsWith(TEAM.prefix()))
                .mapToInt(topic -> topic.partitions().size())
                .sum();
    }

    private static <R> CommandReply<R> onAnswer(Consumer<R> action) {
        return new CommandReply<>() {
            @Override
            public void done(R reply) {
                action.accept(reply);
            }

            @Override
            public void refused(ApiError error) {
                // The change may have been made or not.
                assertThat(error.code()).as(error.message()).isEqualTo(ErrorCode.NOT_CONTROLLER);
            }
        };
    }
}
