package io.ottla.bench.soak.fault;

import io.ottla.bench.soak.cluster.Cluster;
import io.ottla.bench.soak.cluster.Node;
import io.ottla.bench.soak.history.Event.Remark;
import io.ottla.bench.soak.history.Recorder;
import io.ottla.compat.accidents.StoredLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** One fault at work: its node, its random choices, and the time for which it lasts. */
final class Strike {
    private final Round round;
    private final Cluster cluster;
    private final Recorder recorder;
    private final RandomGenerator random;

    Strike(Round round, Cluster cluster, Recorder recorder) {
        this.round = round;
        this.cluster = cluster;
        this.recorder = recorder;
        random = new SplittableRandom(round.seed());
    }

    /** Waits for a time between these seconds. A second fault strikes in the middle, and may make it longer. */
    void last(int fromSeconds, int toSeconds) throws IOException, InterruptedException {
        Duration time = Duration.ofMillis(random.nextLong(fromSeconds * 1000L, toSeconds * 1000L));
        long endNanos = System.nanoTime() + time.toNanos();
        if (round.meanwhile().isPresent()) {
            Thread.sleep(time.dividedBy(2));
            round.meanwhile().get().strike(cluster, recorder);
        }
        TimeUnit.NANOSECONDS.sleep(endNanos - System.nanoTime());
    }

    /** Ends the node's process, by SIGKILL or SIGTERM. */
    void endNode() throws IOException {
        if (random.nextBoolean()) {
            node().kill();
        } else {
            node().stop();
        }
    }

    /** The node's replicas that have records. The metadata log is left out: its damage needs an operator. */
    List<StoredLog> logs() throws IOException {
        List<StoredLog> logs = new ArrayList<>();
        try (Stream<Path> folders = Files.list(node().process().dataFolder())) {
            for (Path folder : folders.sorted().toList()) {
                if (folder.getFileName().toString().matches("(?!__cluster_metadata)[\\w-]+-\\d+")
                        && Files.isDirectory(folder)
                        && !segments(new StoredLog(folder)).isEmpty()) {
                    logs.add(new StoredLog(folder));
                }
            }
        }
        return logs;
    }

    /** The segments that have records. */
    static List<Path> segments(StoredLog log) throws IOException {
        return log.segments().stream()
                .filter(file -> file.toFile().length() > 0)
                .toList();
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void remark(String text) {
        recorder.note(new Remark(text));
    }

    Node node() {
        return cluster.nodes().get(round.node() - 1);
    }

    /** The nodes that may restart. */
    List<Node> mortal() {
        return cluster.nodes().stream()
                .filter(node -> round.mortal().contains(node.id()))
                .toList();
    }

    Cluster cluster() {
        return cluster;
    }

    RandomGenerator random() {
        return random;
    }
}
