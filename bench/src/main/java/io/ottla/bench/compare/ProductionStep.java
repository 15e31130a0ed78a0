package io.ottla.bench.compare;

import io.ottla.bench.proc.CompilerUsage;
import io.ottla.bench.proc.ProcessUsage;
import io.ottla.bench.stock.Applications;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Measures a {@link ProductionCluster} at a fixed rate. The CPU time leaves out the JIT compilers, whose work ends some day.
 */
record ProductionStep(int recordsPerSecond) implements Step {
    private static final Duration LEAD_IN = Duration.ofSeconds(5);
    private static final Duration MEASURED = Duration.ofSeconds(15);

    /** A cluster that deviates more from the rate is falling behind, or is still catching up. */
    private static final double RATE_TOLERANCE = 0.05;

    private static final double NANOS_PER_MS = 1e6;

    @Override
    public Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException {
        ProductionCluster cluster = turn.production();
        cluster.applications().send(recordsPerSecond);
        try {
            Thread.sleep(LEAD_IN);
            return measure(cluster.pids(), cluster.applications());
        } finally {
            cluster.applications().finish();
        }
    }

    private Map<Measure, Double> measure(List<Long> pids, Applications applications) throws InterruptedException {
        Moment from = Moment.of(pids, applications);
        Thread.sleep(MEASURED);
        Moment to = Moment.of(pids, applications);
        double elapsedMs = (to.nanos - from.nanos) / NANOS_PER_MS;
        double rate = (to.records - from.records) * 1e3 / elapsedMs;
        if (Math.abs(rate / recordsPerSecond - 1) > RATE_TOLERANCE) {
            throw new IllegalStateException(
                    "the cluster took %.0f records a second instead of %d".formatted(rate, recordsPerSecond));
        }
        double compilerCores = (to.compilersMs - from.compilersMs) / elapsedMs;
        double cores = (to.brokers.cpuMs() - from.brokers.cpuMs()) / elapsedMs - compilerCores;
        return Map.of(
                Measure.CPU_CORES, cores,
                Measure.COMPILER_CORES, compilerCores,
                Measure.GENERATOR_CORES, (to.clientsMs - from.clientsMs) / elapsedMs,
                Measure.CPU_MS_PER_MB, cores * 1e3 / (rate * Applications.RECORD_BYTES / 1e6),
                Measure.RECORDS_PER_S, rate,
                Measure.RESIDENT_MIB, to.brokers.residentKib() / 1024.0,
                Measure.P50_MS, to.latencyNanos.getValueAtPercentile(50) / NANOS_PER_MS,
                Measure.P99_MS, to.latencyNanos.getValueAtPercentile(99) / NANOS_PER_MS);
    }

    /** @param latencyNanos of the records since the moment before */
    private record Moment(
            long nanos, long records, Histogram latencyNanos, ProcessUsage brokers, long compilersMs, long clientsMs) {
        static Moment of(List<Long> pids, Applications applications) {
            return new Moment(
                    System.nanoTime(),
                    applications.acknowledged(),
                    applications.takeLatencyNanos(),
                    ProcessUsage.of(pids),
                    CompilerUsage.cpuMs(pids),
                    ProcessUsage.of(ProcessHandle.current().pid()).cpuMs());
        }
    }
}
