package io.ottla.controller.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The planner keeps its rules on random clusters whose partitions differ widely in traffic. */
class RandomTrafficTest {
    private static final long MB = 1_000_000;

    /** Half of the clusters have even counts already. In a third, one broker is cordoned. */
    private static Layout cluster(Random random) {
        Layout layout = RandomClustersTest.cluster(random, random.nextBoolean() ? MB : 10_000 * MB, Long.MAX_VALUE);
        if (random.nextBoolean()) {
            layout = layout.after(Planner.balance(layout));
        }
        if (random.nextInt(3) == 0) {
            layout = layout.closing(Collections.singleton(random.nextInt(3)));
        }
        double idleShare = random.nextDouble(0.8);
        double decades = random.nextDouble(0.1, 3);
        Map<TopicPartition, Long> rates = new HashMap<>();
        for (Layout.Partition each : layout.partitions()) {
            boolean isIdle = !rates.isEmpty() && random.nextDouble() < idleShare;
            rates.put(each.name(), isIdle ? 0 : (long) (MB * Math.pow(10, random.nextDouble(decades))));
        }
        Layout busy = layout.withTraffic(rates);
        return random.nextInt(3) == 0 ? withEquallyBusyLeaders(busy) : busy;
    }

    /** Here, almost any move for the sake of even counts would make some broker the busiest. */
    private static Layout withEquallyBusyLeaders(Layout layout) {
        Map<Integer, Long> sums = layout.bytesPerSecondByLeader();
        Map<TopicPartition, Long> rates = new HashMap<>();
        for (Layout.Partition each : layout.partitions()) {
            long sum = Math.max(1, sums.get(each.replicas().getFirst()));
            rates.put(each.name(), each.bytesPerSecond() * 10 * MB / sum);
        }
        return layout.withTraffic(rates);
    }

    private static Layout balanced(Layout layout) {
        Layout after = layout.after(Planner.balance(layout));
        return after.with(LeaderSurplus.toKeep(after));
    }

    private static long highest(Layout layout) {
        return Collections.max(layout.bytesPerSecondByLeader().values());
    }

    @Test
    @Seeded(500)
    void noPlanMakesTheBusiestBrokerBusier(Seeds seeds) {
        seeds.forEach(seed -> {
            Layout layout = cluster(new Random(seed));
            assertThat(highest(balanced(layout))).isLessThanOrEqualTo(highest(layout));
        });
    }

    @Test
    @Seeded(500)
    void aSecondPlanIsEmpty(Seeds seeds) {
        seeds.forEach(seed ->
                assertThat(Planner.balance(balanced(cluster(new Random(seed))))).isEmpty());
    }

    @Test
    @Seeded(500)
    void theCountsOfLeadersLastWhenTheTrafficEnds(Seeds seeds) {
        seeds.forEach(seed -> {
            Layout idle = balanced(cluster(new Random(seed))).withoutTraffic();
            assertThat(Planner.evenLeaderCounts(idle)).isEmpty();
        });
    }

    @Test
    @Seeded(500)
    void racksHoldAndACordonedBrokerGetsNoReplicas(Seeds seeds) {
        seeds.forEach(seed -> {
            Layout layout = cluster(new Random(seed));
            List<Move> moves = Planner.balance(layout);

            assertThat(layout.after(moves).crowded()).isEmpty();
            for (Move move : moves) {
                assertThat(move.to()).doesNotHaveDuplicates().hasSameSizeAs(move.from());
                assertThat(RandomClustersTest.racks(layout, move.to()))
                        .isGreaterThanOrEqualTo(RandomClustersTest.racks(layout, move.from()));
                assertThat(move.added()).allMatch(id -> layout.brokers().get(id).isOpen());
            }
        });
    }

    @Test
    @Seeded(200)
    void movesForTrafficOverfillNoDisk(Seeds seeds) {
        seeds.forEach(seed -> {
            Random random = new Random(seed);
            Layout layout = RandomClustersTest.cluster(random, MB, 5 * MB);
            Map<TopicPartition, Long> rates = new HashMap<>();
            layout.partitions()
                    .forEach(each -> rates.put(each.name(), each.replicas().contains(0) ? 20 * MB : MB));
            RandomClustersTest.assertRules(layout, Planner.balance(layout.withTraffic(rates)));
        });
    }

    /** Without racks, even counts differ by at most one. */
    @Test
    @Seeded(300)
    void evenReplicasStayEvenSoThatAnIdleClusterNeedsNoMoves(Seeds seeds) {
        seeds.forEach(seed -> {
            Layout any = cluster(new Random(seed));
            Layout plain = new Layout(
                    any.brokers().stream()
                            .map(each -> new Layout.Broker(each.id(), Optional.empty(), Long.MAX_VALUE))
                            .toList(),
                    any.partitions().stream()
                            .map(each -> new Layout.Partition(each.name(), each.replicas(), 1, each.bytesPerSecond()))
                            .toList());
            Layout even = plain.after(Planner.balance(plain.withoutTraffic()));

            assertThat(Planner.balance(balanced(even).withoutTraffic())).isEmpty();
        });
    }
}
