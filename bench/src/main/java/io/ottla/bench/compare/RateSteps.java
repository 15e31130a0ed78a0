package io.ottla.bench.compare;

import io.ottla.bench.load.Arrivals;
import io.ottla.bench.load.ClusterLoad;
import io.ottla.bench.proc.CompilerUsage;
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
    private static final Duration WARM_AFTER = Duration.ofMinutes(3);
    private static final Duration WARM_UP_PART = Duration.ofSeconds(10);
    private static final Duration MEASURED = Duration.ofSeconds(5);
    private static final Duration LEAD_IN = Duration.ofMillis(500);

    /** A higher rate makes requests larger rather than more frequent, so the code would get warm no sooner. */
    private static final double WARM_UP_RATE = 30;

    private RateSteps() {}

    /** Searches the highest rate within the limit. A later round begins at the last result of the case with this name. */
    static Step highest(String name, Duration roundTrip) {
        return turn -> {
            RateCluster cluster = warm(turn, roundTrip);
            Duration measured = turn.scale().measuredOr(MEASURED);
            RateSearch.Attempt<Map<Measure, Double>> attempt = rate -> measure(cluster, rate, measured, P99_LIMIT);
            List<Double> earlier = turn.results().all(turn.caseName(name), turn.role(), Measure.MB_PER_S);
            Optional<Map<Measure, Double>> found = earlier.isEmpty()
                    ? RateSearch.from(turn.scale().choices().megabytesPerSecond(), RateSearch.WIDEST_STRIDE, attempt)
                    : RateSearch.from(earlier.getLast(), RateSearch.PRECISION, attempt);
            return found.orElseThrow(() -> new IllegalStateException("even the lowest rate has too high a latency"));
        };
    }

    /** Measures the rate of the run's {@link Choices}, whatever its latency. */
    static Step given(String name, Duration roundTrip) {
        return turn -> {
            RateCluster cluster = warm(turn, roundTrip);
            Duration measured = turn.scale().measuredOr(MEASURED);
            double rate = turn.scale().choices().megabytesPerSecond();
            Map<Measure, Double> values = measure(cluster, rate, measured, NO_LIMIT)
                    .orElseThrow(() -> new IllegalStateException("the cluster falls behind; give a lower --rate"));
            ClusterLoad load = cluster.load();
            Profile.take(turn, name, cluster.pids(), measured, time -> load.offer(rate, Duration.ZERO, time, NO_LIMIT));
            return values;
        };
    }

    private static RateCluster warm(Turn turn, Duration roundTrip) throws IOException, InterruptedException {
        return turn.kept(RateCluster.class, parent -> new RateCluster(turn, parent, roundTrip), cluster -> {
            cluster.start();
            warmUp(cluster, turn.scale().warmUpOr(WARM_AFTER));
        });
    }

    private static void warmUp(RateCluster cluster, Duration duration) throws IOException, InterruptedException {
        long parts = Math.ceilDiv(duration.toMillis(), WARM_UP_PART.toMillis());
        CompilerUsage.prefer(cluster.pids(), true);
        try {
            for (long part = 0; part < parts; part++) {
                cluster.load().offer(WARM_UP_RATE, Duration.ZERO, duration.dividedBy(parts), NO_LIMIT);
            }
        } finally {
            CompilerUsage.prefer(cluster.pids(), false);
        }
    }

    private static Optional<Map<Measure, Double>> measure(
            RateCluster cluster, double rate, Duration measured, Duration limit)
            throws IOException, InterruptedException {
        ClusterLoad load = cluster.load();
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
                "    %.1f MB/s %s: p50 %.1f ms, p99 %.1f ms; cores of brokers %.2f, compilers %.2f, generator %.2f%n",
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
