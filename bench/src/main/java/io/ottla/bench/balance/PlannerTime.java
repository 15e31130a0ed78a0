package io.ottla.bench.balance;

import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.Move;
import io.ottla.controller.balance.Planner;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Plans for 100 brokers in three racks, with 200,000 replicas of very different sizes. */
public final class PlannerTime {
    private static final int BROKERS = 100;
    private static final int RACKS = 3;
    private static final int PARTITIONS = 66_667;
    private static final int PARTITIONS_A_TOPIC = 50;

    private PlannerTime() {}

    public static void main(String[] args) {
        measure("grow from 51 brokers", onFirst(51), Planner::balance);
        measure("grow from 99 brokers", onFirst(99), Planner::balance);
        measure("drain a broker", onFirst(99), layout -> Planner.drain(layout, Set.of(0)));
    }

    private static void measure(String name, Layout layout, Function<Layout, List<Move>> planner) {
        long startNanos = System.nanoTime();
        List<Move> moves = planner.apply(layout);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        System.out.printf(
                Locale.ROOT, "%-22s %5.1f s, %,d replicas to copy%n", name, seconds, Move.replicasToCopy(moves));
    }

    private static Layout onFirst(int usedBrokers) {
        SplittableRandom random = new SplittableRandom(1);
        List<Layout.Partition> partitions = new ArrayList<>();
        for (int i = 0; i < PARTITIONS; i++) {
            List<Integer> replicas = IntStream.range(i, i + RACKS)
                    .mapToObj(turn -> turn % RACKS + RACKS * random.nextInt(usedBrokers / RACKS))
                    .toList();
            TopicPartition name = new TopicPartition("topic" + i / PARTITIONS_A_TOPIC, i % PARTITIONS_A_TOPIC);
            partitions.add(new Layout.Partition(name, replicas, (long) Math.pow(10, random.nextDouble(5, 10))));
        }
        return new Layout(
                IntStream.range(0, BROKERS)
                        .mapToObj(id -> new Layout.Broker(id, Optional.of("rack" + id % RACKS), Long.MAX_VALUE))
                        .toList(),
                partitions);
    }
}
