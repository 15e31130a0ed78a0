package io.ottla.bench.wide;

import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Prints a row for each case, size and program, each on a new cluster. Exits with 1 if Ottla elects a controller or
 * fences a healthy broker.
 */
@Command(name = "bench/wide", mixinStandardHelpOptions = true)
public final class Wide implements Callable<Integer> {
    enum Case {
        /** All brokers of a zone end at once. */
        ZONE,
        /** The brokers of two zones report that they cannot reach each other. Kafka ignores that. */
        LINK,
        /** One request deletes all topics. */
        DELETE
    }

    @Option(names = "--target", split = ",", description = "ottla, or ottla,reference")
    private List<TargetKind> targets = List.of(TargetKind.OTTLA);

    @Option(names = "--cases", split = ",", description = "zone, link or delete; all by default")
    private List<Case> cases = List.of(Case.values());

    @Option(names = "--partitions", split = ",", description = "with three replicas each; 100000 by default")
    private List<Integer> sizes = List.of(100_000);

    @Option(names = "--brokers", description = "${DEFAULT-VALUE} by default")
    private int brokers = 99;

    @Option(
            names = "--seconds",
            description = "of each pause and each count of idle CPU time; ${DEFAULT-VALUE} by default")
    private int seconds = 30;

    private Wide() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Wide())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        System.out.println(
                "| case | partitions | program | elections | healthy brokers fenced | slowest heartbeat, ms | result |");
        System.out.println("|---|---:|---|---:|---:|---:|---|");
        boolean isCalm = true;
        for (Case chosen : cases) {
            for (int partitions : sizes) {
                for (TargetKind kind : targets) {
                    isCalm &= run(chosen, partitions, kind) || kind != TargetKind.OTTLA;
                }
            }
        }
        return isCalm ? 0 : 1;
    }

    /** Returns true if no controller was elected, and no healthy broker was fenced. */
    private boolean run(Case chosen, int partitions, TargetKind kind) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("ottla-bench");
        try (StandInCluster cluster = new StandInCluster(kind, folder)) {
            cluster.start(brokers, partitions);
            pause();
            cluster.takeLongestWaitMs();
            int epoch = cluster.log().epoch();
            Set<Integer> ending = chosen == Case.ZONE
                    ? cluster.zone(0).stream().map(StandIn::id).collect(Collectors.toSet())
                    : Set.of();
            String result = switch (chosen) {
                case ZONE -> endZone(cluster, ending);
                case LINK -> breakLink(cluster);
                case DELETE -> deleteTopics(cluster, partitions);
            };
            int elections = cluster.log().epoch() - epoch;
            long fenced = cluster.log().everFenced().stream()
                    .filter(id -> !ending.contains(id))
                    .count();
            System.out.printf(
                    "| %s | %,d | %s | %d | %d | %,d | %s |%n",
                    chosen.name().toLowerCase(Locale.ROOT),
                    partitions,
                    kind,
                    elections,
                    fenced,
                    cluster.takeLongestWaitMs(),
                    result);
            return elections == 0 && fenced == 0;
        } finally {
            TemporaryFolders.delete(List.of(folder));
        }
    }

    private String endZone(StandInCluster cluster, Set<Integer> ending) throws IOException, InterruptedException {
        long cpuMs = cluster.cpuMs();
        long startNs = System.nanoTime();
        for (StandIn broker : cluster.zone(0)) {
            broker.close();
        }
        Await.until(
                StandInCluster.PATIENCE,
                () -> "new leaders",
                () -> cluster.log().areAllLedWithout(ending));
        long ledMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        Await.until(
                StandInCluster.PATIENCE,
                () -> "the fences",
                () -> cluster.log().everFenced().containsAll(ending));
        long spentMs = cluster.cpuMs() - cpuMs;
        // An election or a wrong fence may still follow.
        pause();
        return "all have leaders after %,d ms; the controllers take %,d ms of CPU time".formatted(ledMs, spentMs);
    }

    private String breakLink(StandInCluster cluster) throws InterruptedException {
        long idleMs = cpuOfPause(cluster);
        cluster.zone(0).forEach(broker -> broker.miss(cluster.zone(1)));
        cluster.zone(1).forEach(broker -> broker.miss(cluster.zone(0)));
        long firstMs = cpuOfPause(cluster);
        return "the active controller's CPU time in %d s: idle %,d ms, at first %,d ms, then %,d ms"
                .formatted(seconds, idleMs, firstMs, cpuOfPause(cluster));
    }

    private String deleteTopics(StandInCluster cluster, int partitions) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        Set<ErrorCode> results = cluster.deleteTopics(partitions);
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        pause();
        return "the response comes after %,d ms, with the errors %s".formatted(tookMs, results);
    }

    private long cpuOfPause(StandInCluster cluster) throws InterruptedException {
        long beforeMs = cluster.activeCpuMs();
        pause();
        return cluster.activeCpuMs() - beforeMs;
    }

    private void pause() throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(seconds));
    }
}
