package io.ottla.bench.growth;

import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.Planner;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Plans for six brokers with more bytes than a test can write. Two lead partitions of ten times the size and traffic. */
public final class UnevenPlan {
    private static final int BROKERS = 6;

    private UnevenPlan() {}

    /** @param args the number of partitions */
    public static void main(String[] args) {
        SplittableRandom random = new SplittableRandom(1);
        List<Layout.Partition> partitions = new ArrayList<>();
        for (int index = 0; index < Integer.parseInt(args[0]); index++) {
            int factor = index % BROKERS < 2 ? 10 : 1;
            partitions.add(new Layout.Partition(
                    new TopicPartition("topic-" + index / 50, index % 50),
                    List.of(index % BROKERS, (index + 1) % BROKERS, (index + 2) % BROKERS),
                    factor * random.nextLong(1_000_000_000),
                    factor * random.nextLong(10_000)));
        }
        var brokers = IntStream.range(0, BROKERS)
                .mapToObj(id -> new Layout.Broker(id, Optional.empty(), Long.MAX_VALUE))
                .toList();
        System.out.println(Planner.balance(new Layout(brokers, partitions)).size() + " moves");
    }
}
