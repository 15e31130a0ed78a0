package io.ottla.bench.compare;

import io.ottla.bench.load.BrokerClient;
import io.ottla.bench.load.LoadOptions;
import io.ottla.bench.load.LoadReport;
import io.ottla.bench.load.LoadRun;
import io.ottla.compat.accidents.SlowWrites;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures three nodes with or without an fsync before each acknowledgement. All cases share one cluster, whose disks
 * are slow only during a measurement.
 *
 * @param producers options of the load generator
 * @param syncTime zero for the real disk
 */
record DurableStep(int partitions, String producers, Duration syncTime, boolean isFlushed) implements Step {
    private static final String TOPIC = "durable";
    private static final int BATCH_BYTES = 4_096;
    private static final int WARM_UP_REQUESTS_PER_S = 10_000;
    private static final Duration MEASURED = Duration.ofSeconds(10);
    private static final String MANY = "--producers=16 --depth=5";

    static Case[] cases() {
        return Stream.of(
                        onBothDisks("100 logs", 100, MANY),
                        onBothDisks("1 log", 1, MANY),
                        onBothDisks("one request", 100, "--producers=1"),
                        onBothDisks("2,000 logs", 2_000, MANY))
                .flatMap(List::stream)
                .toArray(Case[]::new);
    }

    private static List<Case> onBothDisks(String load, int partitions, String producers) {
        List<Case> cases = new ArrayList<>();
        for (Duration syncTime : List.of(Duration.ZERO, Duration.ofMillis(2))) {
            Case base = new DurableStep(partitions, producers, syncTime, false).asCase(load);
            cases.add(base);
            cases.add(new DurableStep(partitions, producers, syncTime, true)
                    .asCase(load)
                    .grownFrom(base.name()));
        }
        return cases;
    }

    private Case asCase(String load) {
        String name = String.join(
                ", ",
                "durability",
                load,
                syncTime.isZero() ? "real disk" : "slow disk",
                isFlushed ? "flushed" : "no flush");
        List<Row> rows = Stream.of(Measure.REQUESTS_PER_S, Measure.CPU_US_PER_REQUEST, Measure.P50_MS, Measure.P99_MS)
                .map(Row::of)
                .toList();
        return new Case(name, Case.When.BY_NAME, this, rows);
    }

    @Override
    public Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException {
        Cluster cluster = turn.kept(Cluster.class, folder -> Cluster.create(turn.contestant(), folder), nodes -> {
            nodes.prepareSlowSyncs();
            nodes.start();
        });
        try (BrokerClient client = Brokers.client(cluster.nodes().getFirst())) {
            BrokerClient.Topic topic =
                    client.topic(TOPIC, partitions, isFlushed ? Map.of("flush.messages", "1") : Map.of());
            try {
                warmUp(turn, cluster);
                turn.fillMemory();
                return Loads.values(measureOnDisk(turn.scale(), cluster));
            } finally {
                client.delete(topic);
                for (Target node : cluster.nodes()) {
                    Turn.awaitDeletion(node, TOPIC);
                }
            }
        }
    }

    /** Begins with a batch for each partition, since the first write to a log also creates files. */
    private void warmUp(Turn turn, Cluster cluster) throws IOException, InterruptedException {
        int megabytes = Math.ceilDiv(partitions * BATCH_BYTES, 1_000_000);
        double seconds = turn.warmUpOf(TOPIC + isFlushed).toMillis() / 1e3;
        run(cluster, "--fill=" + megabytes, "--rate=" + WARM_UP_REQUESTS_PER_S, "--warm-up=" + seconds, "--seconds=0");
    }

    private LoadReport measureOnDisk(Scale scale, Cluster cluster) throws IOException, InterruptedException {
        List<SlowWrites> slowDisks = new ArrayList<>();
        try {
            if (!syncTime.isZero()) {
                for (Target node : cluster.nodes()) {
                    slowDisks.add(SlowWrites.begin(node.settings(), node.dataFolder(), syncTime));
                }
            }
            return run(
                    cluster,
                    "--warm-up=" + scale.warmUpSeconds(),
                    "--seconds=" + scale.measuredOr(MEASURED).toMillis() / 1e3);
        } finally {
            for (SlowWrites disk : slowDisks) {
                disk.close();
            }
        }
    }

    private LoadReport run(Cluster cluster, String... more) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(
                "--broker=" + cluster.nodes().getFirst().bootstrap(),
                "--pid=" + cluster.pids().stream().map(String::valueOf).collect(Collectors.joining(",")),
                "--topic=" + TOPIC,
                "--partitions=" + partitions,
                "--batch=" + BATCH_BYTES));
        words.addAll(List.of(producers.split(" ", -1)));
        words.addAll(List.of(more));
        return LoadRun.of(LoadOptions.parse(words.toArray(String[]::new)));
    }
}
