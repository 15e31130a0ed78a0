package io.ottla.controller.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With ten times the partitions on the same brokers, a plan looks at partitions about ten times as often. */
class FullBrokersPlanTest {
    private final AtomicLong looks = new AtomicLong();

    /** Counts the questions for a former broker. The planner asks one whenever it weighs a move. */
    private final class CountedReplicas extends ArrayList<Integer> {
        @Override
        public boolean contains(Object id) {
            looks.incrementAndGet();
            return super.contains(id);
        }
    }

    /** The counts are even. The first two brokers lead partitions with ten times the bytes and the traffic. */
    private Layout cluster(int brokers, int replicas, int partitions, int trafficMax) {
        SplittableRandom random = new SplittableRandom(1);
        List<Layout.Partition> all = new ArrayList<>();
        for (int index = 0; index < partitions; index++) {
            int leader = index % brokers;
            List<Integer> ids = new CountedReplicas();
            IntStream.range(0, replicas).forEach(place -> ids.add((leader + place) % brokers));
            int factor = leader < 2 ? 10 : 1;
            all.add(new Layout.Partition(
                    new TopicPartition("t" + index / 50, index % 50),
                    ids,
                    factor * random.nextLong(1_000_000_000),
                    factor * random.nextLong(trafficMax)));
        }
        return new Layout(
                IntStream.range(0, brokers)
                        .mapToObj(id -> new Layout.Broker(id, Optional.empty(), Long.MAX_VALUE))
                        .toList(),
                all);
    }

    private long looksFor(Layout layout) {
        looks.set(0);
        assertThat(Planner.balance(layout)).isNotEmpty();
        return looks.get();
    }

    @ParameterizedTest
    @CsvSource({"3,1,10000", "6,3,1", "4,2,10000"})
    void eveningOutBytesAndTraffic(int brokers, int replicas, int trafficMax) {
        long usual = looksFor(cluster(brokers, replicas, 2_000, trafficMax));

        assertThat(looksFor(cluster(brokers, replicas, 20_000, trafficMax))).isLessThan(15 * usual);
    }
}
