package io.ottla.bench.compare;

import io.ottla.bench.stock.Applications;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Benchmark steps on a {@link ProductionCluster}. The CPU time of a warm cluster leaves out the JIT compilers, whose work
 * ends some day.
 */
final class Production {
    private static final Duration FIRST_MINUTES = Duration.ofMinutes(2);
    private static final int LEAD_IN_DIVISOR = 3;
    private static final Duration MEASURED = Duration.ofSeconds(15);

    /** A cluster that deviates more from the rate is falling behind, or is still catching up. */
    private static final double RATE_TOLERANCE = 0.05;

    private static final double NANOS_PER_MS = 1e6;

    private Production() {}

    /** Measures all CPU time of a new cluster, from the start of its processes to the end of two minutes of load. */
    static Step firstMinutes() {
        return turn -> {
            ProductionCluster cluster = turn.newProduction();
            cluster.load(turn.scale().of(FIRST_MINUTES));
            Moment end = Moment.of(cluster);
            return Map.of(
                    Measure.ALL_CPU_S, end.usage.brokers().cpuMs() / 1e3,
                    Measure.COMPILERS_S, end.usage.compilersMs() / 1e3,
                    Measure.RESIDENT_PEAK_MIB, end.usage.brokers().residentPeakKib() / 1024.0,
                    Measure.P50_MS, end.latencyMs(50),
                    Measure.P99_MS, end.latencyMs(99));
        };
    }

    /** Measures a warm cluster whose consumers wait in vain. */
    static Step withoutRecords() {
        return turn -> {
            ProductionCluster cluster = turn.warmProduction();
            Moment from = Moment.of(cluster);
            Thread.sleep(turn.scale().measuredOr(MEASURED));
            return Moment.of(cluster).usage.since(from.usage);
        };
    }

    /** Measures a warm cluster at a fixed rate. */
    static Step atRate(int recordsPerSecond) {
        return turn -> measure(turn.warmProduction(), recordsPerSecond, turn);
    }

    /**
     * Measures a warm cluster after its topic has grown. The partitions stay.
     *
     * @param usualCase the name of the case with the same rate and the usual number of partitions
     */
    static Step withPartitions(int partitions, int recordsPerSecond, String usualCase) {
        return turn -> {
            ProductionCluster cluster = turn.warmProduction();
            cluster.grow(partitions);
            Map<Measure, Double> values = measure(cluster, recordsPerSecond, turn);
            List<Double> usual = turn.results().all(turn.caseName(usualCase), turn.role(), Measure.CPU_US_PER_RECORD);
            if (!usual.isEmpty()) {
                values.put(Measure.CPU_WITH_PARTITIONS, values.get(Measure.CPU_US_PER_RECORD) / Results.median(usual));
            }
            return values;
        };
    }

    private static Map<Measure, Double> measure(ProductionCluster cluster, int recordsPerSecond, Turn turn)
            throws IOException, InterruptedException {
        Scale scale = turn.scale();
        Duration measured = scale.measuredOr(MEASURED);
        cluster.applications().send(recordsPerSecond);
        try {
            Thread.sleep(measured.dividedBy(LEAD_IN_DIVISOR));
            Moment from = Moment.of(cluster);
            Thread.sleep(measured);
            Moment to = Moment.of(cluster);
            if (Math.abs(to.rateSince(from) / recordsPerSecond - 1) > RATE_TOLERANCE * scale.divisor()) {
                throw new IllegalStateException("the cluster took %.0f records a second instead of %d"
                        .formatted(to.rateSince(from), recordsPerSecond));
            }
            String name = "production-" + recordsPerSecond + "-in-"
                    + cluster.applications().partitions();
            Profile.take(turn, name, cluster.pids(), measured, Thread::sleep);
            return to.costsSince(from);
        } finally {
            cluster.applications().finish();
        }
    }

    /** @param latencyNanos of the records since the moment before */
    record Moment(long records, Histogram latencyNanos, Usage usage) {
        static Moment of(ProductionCluster cluster) {
            Applications applications = cluster.applications();
            return new Moment(applications.acknowledged(), applications.takeLatencyNanos(), Usage.of(cluster.pids()));
        }

        /** The usage, and the measures of records. */
        Map<Measure, Double> costsSince(Moment from) {
            Map<Measure, Double> values = usage.since(from.usage);
            values.put(Measure.RECORDS_PER_S, rateSince(from));
            values.put(Measure.CPU_US_PER_RECORD, values.get(Measure.CPU_CORES) * 1e6 / rateSince(from));
            values.put(Measure.P50_MS, latencyMs(50));
            values.put(Measure.P99_MS, latencyMs(99));
            return values;
        }

        double rateSince(Moment from) {
            return (records - from.records) * 1e9 / (usage.nanos() - from.usage.nanos());
        }

        double latencyMs(double percentile) {
            return latencyNanos.getValueAtPercentile(percentile) / NANOS_PER_MS;
        }
    }
}
