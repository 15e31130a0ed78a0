package io.ottla.controller.balance;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.storage.TopicPartition;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With ten times the brokers and ten times the partitions, a plan takes about ten times the work. The work is counted in
 * allocated bytes, since each look at a partition or a broker allocates some.
 */
class WidePlanTest {
    private static final int PARTITIONS_A_BROKER = 100;

    /** Rack 0 has one broker more than the others. A crowded partition has two replicas in one rack. */
    private static Layout cluster(int brokers, boolean isCrowded) {
        int ofRack = brokers / 3;
        SplittableRandom random = new SplittableRandom(1);
        List<Layout.Partition> partitions = new ArrayList<>();
        for (int index = 0; index < brokers * PARTITIONS_A_BROKER; index++) {
            int place = random.nextInt(ofRack);
            List<Integer> replicas = List.of(
                    index % 3 + 3 * place,
                    (index + 1) % 3 + 3 * random.nextInt(ofRack),
                    (index + (isCrowded ? 0 : 2)) % 3 + 3 * ((place + 1) % ofRack));
            partitions.add(new Layout.Partition(new TopicPartition("t" + index / 50, index % 50), replicas, 1));
        }
        return new Layout(
                IntStream.range(0, brokers)
                        .mapToObj(id -> new Layout.Broker(id, Optional.of("r" + id % 3), Long.MAX_VALUE))
                        .toList(),
                partitions);
    }

    private static void assertGrowsWithThePartitions(boolean isCrowded, Function<Layout, List<Move>> planner) {
        assertGrowsWithThePartitions(brokers -> cluster(brokers, isCrowded), planner);
    }

    private static void assertGrowsWithThePartitions(
            IntFunction<Layout> ofBrokers, Function<Layout, List<Move>> planner) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] bytes = new long[3];
        // The first plan only warms up, since compiled code allocates less.
        int[] sizes = {100, 10, 100};
        for (int run = 0; run < sizes.length; run++) {
            Layout layout = ofBrokers.apply(sizes[run]);
            long before = threads.getCurrentThreadAllocatedBytes();
            MoveQueue queue = new MoveQueue(planner.apply(layout));
            assertThat(queue.isEmpty()).isFalse();
            while (!queue.isEmpty()) {
                queue.end(queue.next());
            }
            bytes[run] = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertThat(bytes[2]).isLessThan(15 * bytes[1]);
    }

    @Test
    void spreadingAllPartitions() {
        assertGrowsWithThePartitions(true, Planner::balance);
    }

    @Test
    void balancingRacksOfUnequalSize() {
        assertGrowsWithThePartitions(false, Planner::balance);
    }

    /** The counts are even, and a fifth of the brokers lead partitions with ten times the traffic. */
    private static Layout busyCluster(int brokers, int replicas) {
        SplittableRandom random = new SplittableRandom(1);
        List<Layout.Partition> partitions = new ArrayList<>();
        for (int index = 0; index < brokers * 1_000; index++) {
            int leader = index % brokers;
            int step = 1 + index / brokers % (brokers / replicas - 1);
            partitions.add(new Layout.Partition(
                    new TopicPartition("t" + index / 50, index % 50),
                    IntStream.range(0, replicas)
                            .mapToObj(place -> (leader + place * step) % brokers)
                            .toList(),
                    1,
                    random.nextLong(leader % 5 == 0 ? 100_000 : 10_000)));
        }
        return new Layout(
                IntStream.range(0, brokers)
                        .mapToObj(id -> new Layout.Broker(id, Optional.empty(), Long.MAX_VALUE))
                        .toList(),
                partitions);
    }

    /** With one replica, the traffic needs swaps. With three, it needs other leaders. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("full")
    void eveningOutTheTrafficOfAHundredThousandPartitions(int replicas) {
        assertGrowsWithThePartitions(brokers -> busyCluster(brokers, replicas), layout -> {
            List<Move> moves = Planner.balance(layout);
            assertThat(Collections.max(
                            layout.after(moves).bytesPerSecondByLeader().values()))
                    .isLessThanOrEqualTo(TrafficLevels.of(layout).high());
            return moves;
        });
    }

    @Test
    void drainingARack() {
        assertGrowsWithThePartitions(false, layout -> {
            Set<Integer> rack = layout.brokers().stream()
                    .map(Layout.Broker::id)
                    .filter(id -> id % 3 == 1)
                    .collect(Collectors.toSet());
            return Planner.drain(layout.withoutRacksOf(rack), rack);
        });
    }
}
