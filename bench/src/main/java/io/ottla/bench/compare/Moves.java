package io.ottla.bench.compare;

import io.ottla.bench.turns.Figures;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Measures moves of replicas on four nodes of Ottla and four of Kafka. Both clusters run, and take turns. */
public final class Moves {
    private static final int ROUNDS = 3;
    private static final long MB = 1_000_000;

    private Moves() {}

    /** @param arguments none, or {@code --small} for a trial whose figures mean little */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        boolean isSmall = List.of(arguments).equals(List.of("--small"));
        if (!isSmall && arguments.length > 0) {
            System.err.println("usage: bench/move [--small]");
            System.exit(2);
        }
        Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        try (Cluster ottla = Cluster.create(Contestant.of(TargetKind.OTTLA), parent, MovedTopic.BROKERS);
                Cluster kafka = Cluster.create(Contestant.of(TargetKind.REFERENCE), parent, MovedTopic.BROKERS)) {
            ottla.start();
            kafka.start();
            try (MovedTopic ours = new MovedTopic(ottla);
                    MovedTopic theirs = new MovedTopic(kafka)) {
                System.out.print(measure(ours, theirs, isSmall ? 1 : ROUNDS, (isSmall ? 40 : 500) * MB)
                        .table());
            }
        }
    }

    private static Figures measure(MovedTopic ottla, MovedTopic kafka, int rounds, long topicBytes)
            throws InterruptedException, ExecutionException {
        for (MovedTopic topic : List.of(ottla, kafka)) {
            topic.create(topicBytes);
            // Warms the brokers up.
            topic.cpuMsForMovedGb();
        }
        Figures figures = new Figures();
        // Three copies would take 75 s at this rate.
        long throttle = topicBytes / 25;
        for (int round = 0; round < rounds; round++) {
            String cpu = "CPU of all nodes for a moved GB, ms";
            figures.add(cpu, TargetKind.OTTLA, ottla.cpuMsForMovedGb());
            figures.add(cpu, TargetKind.REFERENCE, kafka.cpuMsForMovedGb());
            System.err.println("after round " + (round + 1) + ":\n" + figures.table());
        }
        figures.add("the leader's throttle, MB/s", TargetKind.OTTLA, (double) throttle / MB);
        for (int round = 0; round < rounds; round++) {
            figures.add("sent to three new replicas, MB/s", TargetKind.OTTLA, ottla.fedBytesPerSecond(throttle) / MB);
        }
        return figures;
    }
}
