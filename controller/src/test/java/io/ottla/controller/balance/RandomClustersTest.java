package io.ottla.controller.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The planner keeps its rules on random clusters, with and without racks. */
class RandomClustersTest {
    private static final long MB = 1_000_000;

    /**
     * Without racks, each plan meets the bound. Racks can force a detour over a third broker, which only the slower
     * bound of {@link FewestCopies} knows of. Sizes are too small for swaps, and the partitions are spread over the racks
     * already.
     */
    @Test
    @Seeded(500)
    void brokersBecomeEvenWithAtMostATenthMoreMovesThanTheLowerBound(Seeds seeds) {
        seeds.forEach(seed -> {
            Layout any = cluster(new Random(seed), MB, Long.MAX_VALUE);
            List<Layout.Partition> spread = new ArrayList<>(any.partitions());
            spread.removeAll(any.crowded());
            Layout layout = new Layout(any.brokers(), spread);
            List<Move> moves = Planner.balance(layout);
            Layout after = layout.after(moves);
            assertRules(layout, moves);
            assertThat(Planner.balance(after)).isEmpty();
            long copies = Move.replicasToCopy(moves);
            long bound = lowerBound(layout, after);
            if (layout.brokers().getFirst().rack().isEmpty()) {
                assertThat(copies).isEqualTo(bound);
            } else if (copies > bound + bound / 10) {
                bound = FewestCopies.of(layout, after);
            }
            assertThat(copies).isBetween(bound, bound + bound / 10);
        });
    }

    /**
     * The lower bound: a move takes one replica from one broker, and gives it to one other. So a group of brokers
     * becomes even with no fewer moves than its brokers lack to the mean rounded down, or have above the mean rounded
     * up. The group is the cluster, or each rack with its final number of replicas.
     */
    private static long lowerBound(Layout layout, Layout after) {
        long bound = 0;
        for (var rack : layout.brokers().stream()
                .collect(Collectors.groupingBy(Layout.Broker::rack))
                .values()) {
            IntSummaryStatistics even = counts(after, rack).summaryStatistics();
            assertThat(even.getMax() - even.getMin()).isLessThanOrEqualTo(1);
            long gained = even.getSum() - counts(layout, rack).sum();
            int lacking = counts(layout, rack)
                    .map(count -> Math.max(0, even.getMin() - count))
                    .sum();
            int surplus = counts(layout, rack)
                    .map(count -> Math.max(0, count - even.getMax()))
                    .sum();
            bound += Math.max(lacking, surplus + gained);
        }
        return bound;
    }

    /** The best spread is found by trying all choices of brokers. */
    @Test
    @Seeded(200)
    void eachPartitionEndsWithAsFewReplicasInOneRackAsPossible(Seeds seeds) {
        seeds.forEach(seed -> {
            Layout layout = cluster(new Random(seed), MB, Long.MAX_VALUE);
            Map<Integer, Long> best = new HashMap<>();
            for (int choice = 1; choice < 1 << layout.brokers().size(); choice++) {
                if (Integer.bitCount(choice) <= 3) {
                    List<Integer> ids =
                            BitSet.valueOf(new long[] {choice}).stream().boxed().toList();
                    best.merge(ids.size(), mostInOneRack(layout, ids), Math::min);
                }
            }

            List<Move> moves = Planner.balance(layout);

            assertRules(layout, moves);
            assertThat(layout.after(moves).partitions())
                    .allMatch(each -> mostInOneRack(layout, each.replicas())
                            == best.get(each.replicas().size()));
        });
    }

    private static long mostInOneRack(Layout layout, List<Integer> ids) {
        return Collections.max(ids.stream()
                .collect(Collectors.groupingBy(id -> layout.brokers().get(id).rack(), Collectors.counting()))
                .values());
    }

    @Test
    @Seeded(200)
    void largePartitionsOverfillNoDisk(Seeds seeds) {
        seeds.forEach(seed -> {
            Layout layout = cluster(new Random(seed), 10_000 * MB, 100_000 * MB);
            assertRules(layout, Planner.balance(layout));
        });
    }

    @Test
    @Seeded(200)
    void aSecondPlanAfterSwapsIsEmpty(Seeds seeds) {
        seeds.forEach(seed -> {
            Layout layout = cluster(new Random(seed), 10_000 * MB, Long.MAX_VALUE);
            assertThat(Planner.balance(layout.after(Planner.balance(layout)))).isEmpty();
        });
    }

    @Test
    @Seeded(200)
    void aDrainMovesOnlyTheReplicasOfItsBroker(Seeds seeds) {
        seeds.forEach(seed -> {
            Layout old = cluster(new Random(seed), MB, 10 * MB);
            Layout.Broker spare = new Layout.Broker(
                    old.brokers().size(), old.brokers().getFirst().rack(), Long.MAX_VALUE);
            Layout layout = new Layout(
                    Stream.concat(old.brokers().stream(), Stream.of(spare)).toList(), old.partitions());
            List<Move> moves = Planner.drain(layout, Set.of(0));
            assertRules(layout, moves);
            assertThat(moves)
                    .allMatch(move -> move.from().contains(0) && move.added().size() == 1);
            assertThat(layout.after(moves).partitions())
                    .noneMatch(each -> each.replicas().contains(0));
        });
    }

    @Test
    @Seeded(100)
    void fillingStepByStepEndsAndCopiesOnlyToTheNewBrokers(Seeds seeds) {
        seeds.forEach(seed -> {
            Layout layout = cluster(new Random(seed), 10_000 * MB, Long.MAX_VALUE);
            Set<Integer> fresh =
                    Set.of(layout.brokers().size() - 1, layout.brokers().size() - 2);
            List<Move> moves = Planner.fill(layout, fresh);
            for (int steps = 0; !moves.isEmpty(); steps++) {
                assertThat(steps).isLessThan(50);
                assertRules(layout, moves);
                assertThat(moves)
                        .allMatch(move -> fresh.containsAll(move.added())
                                && move.from().stream().filter(fresh::contains).allMatch(move.to()::contains));
                layout = layout.after(new MoveQueue(moves).next());
                moves = Planner.fill(layout, fresh);
            }
        });
    }

    static void assertRules(Layout layout, List<Move> moves) {
        for (Move move : moves) {
            assertThat(Set.copyOf(move.to())).hasSameSizeAs(move.from());
            assertThat(racks(layout, move.to())).isGreaterThanOrEqualTo(racks(layout, move.from()));
        }
        for (Layout.Broker broker : layout.brokers()) {
            assertThat(moves.stream()
                            .filter(move -> move.added().contains(broker.id()))
                            .mapToLong(Move::bytes)
                            .sum())
                    .isLessThanOrEqualTo(broker.roomBytes());
        }
    }

    static long racks(Layout layout, List<Integer> ids) {
        return ids.stream()
                .map(id -> layout.brokers().get(id).rack())
                .distinct()
                .count();
    }

    private static IntStream counts(Layout layout, List<Layout.Broker> brokers) {
        return brokers.stream().mapToInt(broker -> (int) layout.partitions().stream()
                .filter(each -> each.replicas().contains(broker.id()))
                .count());
    }

    /** Each topic lies on the first few brokers, as in a cluster that has grown. */
    static Layout cluster(Random random, long bytesMax, long roomBytesMax) {
        int racks = random.nextInt(5);
        List<Layout.Broker> brokers = IntStream.range(0, random.nextInt(3, 13))
                .mapToObj(id -> new Layout.Broker(
                        id,
                        racks == 0 ? Optional.empty() : Optional.of("rack" + random.nextInt(racks)),
                        random.nextLong(roomBytesMax / 100, roomBytesMax)))
                .toList();
        List<Layout.Partition> partitions = new ArrayList<>();
        for (int topic = random.nextInt(12); topic >= 0; topic--) {
            List<Integer> ids = new ArrayList<>(IntStream.range(0, random.nextInt(3, brokers.size() + 1))
                    .boxed()
                    .toList());
            int replicas = random.nextInt(1, 4);
            for (int index = random.nextInt(30); index >= 0; index--) {
                Collections.shuffle(ids, random);
                partitions.add(new Layout.Partition(
                        new TopicPartition("topic" + topic, index),
                        List.copyOf(ids.subList(0, replicas)),
                        random.nextLong(bytesMax)));
            }
        }
        return new Layout(brokers, partitions);
    }
}
