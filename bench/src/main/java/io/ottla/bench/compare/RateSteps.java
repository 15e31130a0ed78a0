package io.ottla.bench.compare;

import io.ottla.bench.load.Arrivals;
import io.ottla.bench.load.ClusterLoad;
import io.ottla.bench.load.Producers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Benchmark steps on a {@link RateCluster}. Rates are the megabytes that are produced in a second. */
final class RateSteps {
    private static final Duration P99_LIMIT = Duration.ofMillis(50);
    private static final Duration NO_LIMIT = Duration.ofDays(1);

    private static final Duration MEASURED = Duration.ofSeconds(5);
    private static final Duration LEAD_IN = Duration.ofMillis(500);

    /** A higher rate makes requests larger rather than more frequent, so the code would get warm no sooner. */
    private static final double WARM_UP_RATE = 30;

    private RateSteps() {}

    /** Finds the running cluster of a turn. */
    interface Site {
        RateCluster of(Turn turn) throws IOException, InterruptedException;
    }

    /** A cluster with TLS, and with this delay between two nodes. */
    static Site apart(Duration roundTrip) {
        return turn -> turn.kept(
                RateCluster.class,
                parent -> new RateCluster(turn, parent, roundTrip, true, Map.of()),
                RateCluster::start);
    }

    /** Scales the first, the lowest and the warm-up's rate, since small batches carry fewer bytes. */
    private static double share(Producers producers) {
        return switch (producers) {
            case FULL_BATCHES -> 1;
            case FIFTY_WITH_KEYS -> 1 / 8.0;
        };
    }

    /** Searches the highest rate within the limit. A later round begins at the last result of the case with this name. */
    static Step highest(String name, Site site, Producers producers) {
        return turn -> {
            RateCluster cluster = warm(site.of(turn), producers);
            Duration measured = turn.scale().measuredOr(MEASURED);
            RateSearch.Attempt<Map<Measure, Double>> attempt =
                    rate -> measure(cluster, producers, rate * share(producers), measured, P99_LIMIT);
            List<Double> earlier = turn.results().all(turn.caseName(name), turn.role(), Measure.MB_PER_S);
            Optional<Map<Measure, Double>> found = earlier.isEmpty()
                    ? RateSearch.from(turn.scale().choices().megabytesPerSecond(), RateSearch.WIDEST_STRIDE, attempt)
                    : RateSearch.from(earlier.getLast() / share(producers), RateSearch.PRECISION, attempt);
            return found.orElseThrow(() -> new IllegalStateException("even the lowest rate has too high a latency"));
        };
    }

    /** Measures the rate of the run's {@link Choices}, whatever its latency. */
    static Step given(String name, Site site, Producers producers) {
        return turn -> {
            RateCluster cluster = warm(site.of(turn), producers);
            Duration measured = turn.scale().measuredOr(MEASURED);
            double rate = turn.scale().choices().megabytesPerSecond() * share(producers);
            Map<Measure, Double> values = measure(cluster, producers, rate, measured, NO_LIMIT)
                    .orElseThrow(() -> new IllegalStateException("the cluster falls behind; give a lower --rate"));
            ClusterLoad load = cluster.load(producers);
            Profile.take(turn, name, cluster.pids(), measured, time -> load.offer(rate, Duration.ZERO, time, NO_LIMIT));
            return values;
        };
    }

    static RateCluster warm(RateCluster cluster, Producers producers) throws IOException, InterruptedException {
        double rate = WARM_UP_RATE * share(producers);
        cluster.warmUps().once(producers, time -> cluster.load(producers).offer(rate, Duration.ZERO, time, NO_LIMIT));
        return cluster;
    }

    private static Optional<Map<Measure, Double>> measure(
            RateCluster cluster, Producers producers, double rate, Duration measured, Duration limit)
            throws IOException, InterruptedException {
        ClusterLoad load = cluster.load(producers);
        // A collection that copies the buffers of new connections would count as the latency of the brokers.
        System.gc();
        double megabytesBefore = load.megabytes();
        Usage from = Usage.of(cluster.pids());
        Arrivals arrivals = load.offer(rate, LEAD_IN, measured, limit);
        Usage to = Usage.of(cluster.pids());
        Map<Measure, Double> values = to.since(from);
        values.put(Measure.MB_PER_S, rate);
        values.put(Measure.CPU_MS_PER_MB, to.brokersMsSince(from) / (load.megabytes() - megabytesBefore));
        values.put(Measure.P50_MS, arrivals.latencyMs(50));
        values.put(Measure.P99_MS, arrivals.latencyMs(99));
        System.out.printf(
                Locale.ROOT,
                "    %.2f MB/s %s: p50 %.1f ms, p99 %.1f ms; cores of brokers %.2f, compilers %.2f, generator %.2f%n",
                rate,
                arrivals.areInTime() ? "carried" : "not carried",
                arrivals.latencyMs(50),
                arrivals.latencyMs(99),
                values.get(Measure.CPU_CORES),
                values.get(Measure.COMPILER_CORES),
                values.get(Measure.GENERATOR_CORES));
        return arrivals.areInTime() ? Optional.of(values) : Optional.empty();
    }
}
