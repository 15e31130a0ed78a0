package io.ottla.bench.compare;

import io.ottla.bench.proc.CompilerUsage;
import io.ottla.bench.proc.CpuTime;
import io.ottla.bench.stock.OpenMessagingClients;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Three nodes without TLS under the load of {@link OpenMessagingClients}. For use by one thread. */
final class OpenMessagingCluster implements Closeable {
    static final int RECORDS_PER_S = 10_000;

    /** At the fixed rate, each log rolls about every 160 s, and loses its old segment a minute later. */
    private static final Map<String, String> TOPIC =
            Map.of("segment.bytes", Integer.toString(16 << 20), "retention.ms", "60000");

    private static final Map<String, String> NODE =
            Map.of("offsets.topic.replication.factor", "3", "log.retention.check.interval.ms", "10000");

    /** Retention is at work after this time. */
    private static final Duration WARM_UP_MIN = Duration.ofMinutes(4);

    private static final Duration WARM_UP_MAX = Duration.ofMinutes(15);
    private static final double WARM_COMPILERS_PERCENT = 10;
    private static final Duration PERIOD = Duration.ofSeconds(10);

    /** The compilers work in bursts, so their share is taken over several periods. */
    private static final int WARM_PERIODS = 3;

    private final Turn turn;
    private final Cluster cluster;
    private final OpenMessagingClients clients;
    private final Duration period;

    private OpenMessagingCluster(Turn turn, Path parent) throws IOException {
        this.turn = turn;
        period = turn.scale().of(PERIOD);
        cluster = Cluster.create(turn.contestant(), parent, Cluster.SIZE, NODE);
        clients = new OpenMessagingClients(
                Map.of("bootstrap.servers", cluster.nodes().getFirst().bootstrap()));
    }

    /** @param recordsPerSecond or {@link OpenMessagingClients#UNLIMITED} */
    static Step step(int recordsPerSecond, Duration measured) {
        return turn -> turn.kept(
                        OpenMessagingCluster.class,
                        parent -> new OpenMessagingCluster(turn, parent),
                        OpenMessagingCluster::start)
                .measure(recordsPerSecond, turn.scale().measuredOr(measured));
    }

    private void start() throws IOException, InterruptedException {
        turn.fillMemory();
        cluster.start();
        clients.start(TOPIC);
        CompilerUsage.prefer(cluster.pids(), true);
        clients.send(RECORDS_PER_S);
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
                    && passed.compareTo(turn.scale().of(WARM_UP_MIN)) >= 0) {
                return;
            }
        }
        turn.results().note(turn.role().title() + "'s warm-up for OpenMessaging's loads was CUT SHORT.");
    }

    private static double compilersPercent(Map<Measure, Double> usage) {
        double compilers = usage.get(Measure.COMPILER_CORES);
        return 100 * compilers / (compilers + usage.get(Measure.CPU_CORES));
    }

    private Map<Measure, Double> measure(int recordsPerSecond, Duration measured)
            throws IOException, InterruptedException {
        clients.send(recordsPerSecond);
        try {
            Thread.sleep(period);
            Map<Measure, Double> values = watch(Math.ceilDiv(measured.toMillis(), period.toMillis()));
            Profile.take(turn, "OpenMessaging-" + recordsPerSecond, cluster.pids(), period, Thread::sleep);
            return values;
        } finally {
            clients.finish();
        }
    }

    private Map<Measure, Double> watch(long periods) throws InterruptedException {
        Usage from = Usage.of(cluster.pids());
        CpuTime machineFrom = CpuTime.now();
        clients.takePublishNanos();
        clients.takeEndToEndNanos();
        Histogram all = new Histogram(3);
        List<Double> worstMs = new ArrayList<>();
        for (long i = 0; i < periods; i++) {
            Thread.sleep(period);
            Histogram latest = clients.takePublishNanos();
            all.add(latest);
            worstMs.add(ms(latest, 100));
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
        values.put(Measure.END_TO_END_P99_MS, endToEndMs);
        return values;
    }

    private static double ms(Histogram nanos, double percentile) {
        return nanos.getValueAtPercentile(percentile) / 1e6;
    }

    @Override
    public void close() throws IOException {
        try (cluster) {
            clients.close();
        }
    }
}
