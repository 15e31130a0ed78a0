package io.ottla.bench.compare;

import io.ottla.bench.history.ThreeNodes;
import io.ottla.bench.proc.CompilerUsage;
import io.ottla.bench.proc.CpuTime;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.bench.stock.OpenMessagingClients;
import io.ottla.bench.stock.OpenMessagingClients.Load;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.Admin;

/** Three nodes without TLS under the load of {@link OpenMessagingClients}. For use by one thread. */
final class OpenMessagingCluster implements Closeable {
    /** The limit of bytes keeps the unlimited load within 40 GB. */
    private static final Map<String, String> TOPIC = Map.of(
            "segment.bytes",
            Integer.toString(16 << 20),
            "retention.ms",
            "60000",
            "retention.bytes",
            Integer.toString(96 << 20));

    private static final Map<String, String> NODE =
            Map.of("offsets.topic.replication.factor", "3", "log.retention.check.interval.ms", "10000");

    private static final Duration WARM_UP_MAX = Duration.ofMinutes(15);
    private static final double WARM_COMPILERS_PERCENT = 10;
    private static final Duration PERIOD = Duration.ofSeconds(10);

    /** The compilers work in bursts, so their share is taken over several periods. */
    private static final int WARM_PERIODS = 3;

    /** The topic that is deleted holds 500 MB. */
    private static final int DELETED_RECORDS = 500_000;

    /** In a failover, the consumer is so far behind. */
    private static final Duration LAG = Duration.ofSeconds(10);

    private static final Duration LOOK_EVERY = Duration.ofMillis(20);
    private static final Duration FAILOVER_MAX = Duration.ofMinutes(3);

    /** The nodes' hardware, the topic's partitions, and the load that warms them up for at least {@code warmUpMin}. */
    record Setup(Hardware.Kind hardware, int partitions, Load warmUp, Duration warmUpMin) {}

    private final Turn turn;
    private final Setup setup;
    private final Hardware hardware;
    private final Cluster cluster;
    private final OpenMessagingClients clients;
    private final Duration period;

    private OpenMessagingCluster(Turn turn, Setup setup, Path parent) throws IOException {
        this.turn = turn;
        this.setup = setup;
        hardware = new Hardware(setup.hardware());
        period = turn.scale().of(PERIOD);
        cluster = Cluster.unformatted(turn.contestant(), parent, NODE);
        clients = new OpenMessagingClients(cluster.processes().connection(), setup.partitions());
    }

    /** The cluster that the cases of the turn's family share. */
    static OpenMessagingCluster of(Turn turn, Setup setup) throws IOException, InterruptedException {
        return turn.kept(
                OpenMessagingCluster.class,
                parent -> new OpenMessagingCluster(turn, setup, parent),
                OpenMessagingCluster::start);
    }

    static Step step(Setup setup, Load load, Duration measured) {
        return turn -> of(turn, setup).measure(load, measured, () -> {});
    }

    /** Like {@link #step}, while Kafka's replicas flush each write. Ottla keeps its settings. */
    static Step besideFlushingKafka(Setup setup, Load load, Duration measured) {
        return turn -> {
            OpenMessagingCluster nodes = of(turn, setup);
            if (turn.role() != Role.REFERENCE) {
                return nodes.measure(load, measured, () -> {});
            }
            nodes.clients.configureTopic("flush.messages", "1");
            try {
                return nodes.measure(load, measured, () -> {});
            } finally {
                nodes.clients.configureTopic("flush.messages", Long.toString(Long.MAX_VALUE));
            }
        };
    }

    /** Like {@link #step}. Another topic is deleted when a third of the time has passed. */
    static Step withDeletion(Setup setup, Load load, Duration measured) {
        return turn -> {
            OpenMessagingCluster nodes = of(turn, setup);
            nodes.clients.fillSideTopic(DELETED_RECORDS / turn.scale().divisor());
            return nodes.measure(load, measured, nodes.clients::deleteSideTopic);
        };
    }

    private void start() throws IOException, InterruptedException {
        hardware.giveTo(cluster.processes());
        cluster.processes().format();
        turn.fillMemory();
        cluster.start();
        clients.start(TOPIC);
        CompilerUsage.prefer(cluster.pids(), true);
        clients.send(setup.warmUp());
        try {
            warmUp();
        } finally {
            CompilerUsage.prefer(cluster.pids(), false);
            clients.finish();
        }
    }

    private void warmUp() throws InterruptedException {
        Duration part = period.multipliedBy(WARM_PERIODS);
        Duration longest = turn.scale().warmUpOr(WARM_UP_MAX);
        for (Duration passed = part; passed.minus(part).compareTo(longest) < 0; passed = passed.plus(part)) {
            Usage from = Usage.of(cluster.pids());
            Thread.sleep(part);
            double percent = compilersPercent(Usage.of(cluster.pids()).since(from));
            System.out.printf(Locale.ROOT, "    warm-up: the compilers take %.0f %% of the CPU time%n", percent);
            if (percent < WARM_COMPILERS_PERCENT
                    && passed.compareTo(turn.scale().of(setup.warmUpMin())) >= 0) {
                return;
            }
        }
        turn.results().note(turn.role().title() + "'s warm-up for OpenMessaging's loads was CUT SHORT.");
    }

    private static double compilersPercent(Map<Measure, Double> usage) {
        double compilers = usage.get(Measure.COMPILER_CORES);
        return 100 * compilers / (compilers + usage.get(Measure.CPU_CORES));
    }

    private Map<Measure, Double> measure(Load load, Duration inFullRun, Runnable meanwhile)
            throws IOException, InterruptedException {
        Duration measured = turn.scale().measuredOr(inFullRun);
        clients.send(load);
        try {
            Thread.sleep(period);
            Map<Measure, Double> values = watch(load, Math.ceilDiv(measured.toMillis(), period.toMillis()), meanwhile);
            String name =
                    "OpenMessaging " + setup.hardware() + " " + load.recordsPerSecond() + " " + load.recordBytes();
            Profile.take(turn, name, cluster.pids(), period, Thread::sleep);
            return values;
        } finally {
            clients.finish();
        }
    }

    private Map<Measure, Double> watch(Load load, long periods, Runnable meanwhile)
            throws IOException, InterruptedException {
        OptionalLong writesFrom = hardware.writeRequests();
        Usage from = Usage.of(cluster.pids());
        CpuTime machineFrom = CpuTime.now();
        clients.takePublishNanos();
        clients.takeEndToEndNanos();
        Histogram all = new Histogram(3);
        List<Double> worstMs = new ArrayList<>();
        List<Double> p99Ms = new ArrayList<>();
        for (long i = 0; i < periods; i++) {
            if (i == periods / 3) {
                meanwhile.run();
            }
            Thread.sleep(period);
            Histogram latest = clients.takePublishNanos();
            all.add(latest);
            worstMs.add(ms(latest, 100));
            p99Ms.add(ms(latest, 99));
            System.out.printf(
                    Locale.ROOT,
                    "    %,d records: p50 %.1f, p99 %.1f, worst %.1f ms%n",
                    latest.getTotalCount(),
                    ms(latest, 50),
                    ms(latest, 99),
                    ms(latest, 100));
        }
        double endToEndMs = ms(clients.takeEndToEndNanos(), 99);
        Usage to = Usage.of(cluster.pids());
        double rate = all.getTotalCount() * 1e9 / (to.nanos() - from.nanos());
        Map<Measure, Double> values = to.since(from);
        values.put(Measure.IDLE_PERCENT, 100 * CpuTime.now().idleSince(machineFrom));
        values.put(Measure.COMPILERS_PERCENT, compilersPercent(values));
        values.put(Measure.RECORDS_PER_S, rate);
        values.put(Measure.CPU_US_PER_RECORD, values.get(Measure.CPU_CORES) * 1e6 / rate);
        values.put(Measure.P50_MS, ms(all, 50));
        values.put(Measure.P99_MS, ms(all, 99));
        values.put(Measure.P999_MS, ms(all, 99.9));
        values.put(Measure.WORST_MS, ms(all, 100));
        values.put(Measure.USUAL_WORST_MS, Results.median(worstMs));
        values.put(Measure.P99_SPREAD, Collections.max(p99Ms) / Results.median(p99Ms));
        values.put(Measure.END_TO_END_P99_MS, endToEndMs);
        if (writesFrom.isPresent()) {
            long requests = hardware.writeRequests().orElseThrow() - writesFrom.getAsLong();
            values.put(
                    Measure.KIB_PER_DISK_WRITE,
                    Cluster.SIZE * all.getTotalCount() * load.recordBytes() / 1024.0 / requests);
        }
        return values;
    }

    /** Kills a node that is not the active controller while the consumer is behind, and starts it again afterwards. */
    Map<Measure, Double> failOver(Load load) throws IOException, InterruptedException {
        ProcessCluster nodes = cluster.processes();
        List<Integer> victim = List.of(nodes.idOfActiveController() % Cluster.SIZE + 1);
        clients.send(load);
        try {
            Thread.sleep(period.multipliedBy(2));
            clients.pauseConsumer(true);
            Thread.sleep(turn.scale().of(LAG));
            clients.takePublishNanos();
            nodes.kill(victim);
            return catchUp(load);
        } finally {
            clients.pauseConsumer(false);
            clients.finish();
            nodes.start(victim);
            try (Admin admin = nodes.admin()) {
                new ThreeNodes(nodes, admin, new Patience(FAILOVER_MAX)).settle();
            }
        }
    }

    /** The consumer has caught up when it lacks less than the records of a tenth of a second. */
    private Map<Measure, Double> catchUp(Load load) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        List<Long> survivors = cluster.nodes().stream()
                .filter(Target::isRunning)
                .map(Target::pid)
                .toList();
        long readBefore = ProcessUsage.diskReadBytes(survivors);
        clients.pauseConsumer(false);
        new Patience(FAILOVER_MAX).await("the consumer to catch up", () -> {
            Thread.sleep(LOOK_EVERY);
            return clients.unread() < load.recordsPerSecond() / 10;
        });
        return Map.of(
                Measure.CATCH_UP_S, (System.nanoTime() - startNanos) / 1e9,
                Measure.WORST_MS, ms(clients.takePublishNanos(), 100),
                Measure.DISK_READ_MB, (ProcessUsage.diskReadBytes(survivors) - readBefore) / 1e6);
    }

    private static double ms(Histogram nanos, double percentile) {
        return nanos.getValueAtPercentile(percentile) / 1e6;
    }

    @Override
    public void close() throws IOException {
        try (hardware;
                cluster) {
            hardware.liftDiskLimits();
            clients.close();
        }
    }
}
