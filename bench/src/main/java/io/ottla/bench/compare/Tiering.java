package io.ottla.bench.compare;

import io.ottla.bench.load.LoadReport;
import io.ottla.bench.turns.Figures;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.Installation;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** Measures tiered storage in a folder, on two nodes of Ottla and two of Kafka in turns. */
public final class Tiering {
    private Tiering() {}

    /** @param seconds of the warm-up, and of the measured read */
    private record Size(int rounds, int megabytes, int seconds) {}

    /** @param arguments none, {@code --once}, or {@code --small} for a trial whose figures mean little */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Size size = Map.of("", new Size(3, 5_000, 10), "--once", new Size(1, 5_000, 10), "--small", new Size(1, 400, 3))
                .get(String.join(" ", arguments));
        if (size == null) {
            System.err.println("usage: bench/tiering [--once | --small]");
            System.exit(2);
        }
        Figures figures = new Figures();
        for (int round = 0; round < size.rounds(); round++) {
            for (TargetKind kind : TargetKind.values()) {
                measure(kind, size, figures);
                System.err.println("after a turn of " + kind + ":\n" + figures.table());
            }
        }
        System.out.print(figures.table());
    }

    private static void measure(TargetKind kind, Size size, Figures figures)
            throws IOException, InterruptedException, ExecutionException {
        Path folder = Files.createTempDirectory("ottla-bench");
        try (Cluster cluster =
                Cluster.create(Contestant.of(kind), folder, 2, settings(kind, folder.resolve("store"), size))) {
            cluster.start();
            try (TieredLog log = new TieredLog(cluster)) {
                log.create(size.megabytes());
                LoadReport read = log.read(size.seconds());
                figures.add("remote records, MB/s", kind, read.megabytesPerSecond());
                figures.add("leader's CPU for a remote MB, ms", kind, read.cpuMsPerMegabyte());
                figures.add("new replica in sync, s", kind, log.addReplica());
            }
        } finally {
            TemporaryFolders.delete(List.of(folder));
        }
    }

    private static Map<String, String> settings(TargetKind kind, Path store, Size size) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "remote.log.storage.system.enable", "true",
                "remote.log.manager.task.interval.ms", "1000",
                "log.retention.check.interval.ms", "1000",
                "log.initial.task.delay.ms", "1000"));
        settings.putAll(
                switch (kind) {
                    // The cache must be smaller than the partition, or the second pass would not read the store.
                    case OTTLA ->
                        Map.of(
                                "rsm.config.storage.root", store.toString(),
                                "remote.log.index.file.cache.total.size.bytes",
                                        Long.toString(Math.min(1L << 30, size.megabytes() * 1_000_000L / 2)));
                    case REFERENCE ->
                        Map.of(
                                "remote.log.storage.manager.class.name",
                                        "org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
                                "remote.log.storage.manager.class.path",
                                        Installation.root()
                                                .resolve("bench/target/kafka-folder-store.jar")
                                                .toString(),
                                "remote.log.metadata.manager.listener.name", "PLAINTEXT",
                                "rsm.config.dir", store.toString(),
                                "rlmm.config.remote.log.metadata.topic.num.partitions", "1",
                                "rlmm.config.remote.log.metadata.topic.replication.factor", "1",
                                "rlmm.config.remote.log.metadata.topic.min.isr", "1");
                });
        return settings;
    }
}
