package io.ottla.controller.balance;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.storage.TopicPartition;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] bytes = new long[3];
        // The first plan only warms up, since compiled code allocates less.
        int[] sizes = {100, 10, 100};
        for (int run = 0; run < sizes.length; run++) {
            Layout layout = cluster(sizes[run], isCrowded);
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
