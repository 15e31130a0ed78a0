package io.ottla.bench.compare;

import io.ottla.bench.load.LoadOptions;
import io.ottla.bench.load.LoadReport;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import java.util.EnumMap;
import java.util.Map;

/** Benchmark steps that put load on a broker or a cluster, and measure speed, CPU time and memory. */
final class Loads {
    private static final Turn.Setup CHECKING_SAMPLE = turn -> {
        Target target = turn.fresh(Map.of("ottla.compression.check", "sample"));
        Brokers.start(target);
        return target;
    };

    private Loads() {}

    /** Measures the highest load of a broker that unpacks only a sample of the batches. Kafka has no such setting. */
    static Step checkingSample(String options) {
        return turn -> values(
                turn.load(turn.kind() == TargetKind.OTTLA ? turn.broker(CHECKING_SAMPLE) : turn.broker(), options));
    }

    /** Measures the highest load that the broker takes. */
    static Step load(String options) {
        check(options);
        return turn -> values(turn.load(options));
    }

    /** Measures the highest load that a cluster of three nodes takes, and the CPU time of all three nodes. */
    static Step onCluster(String options) {
        check(options);
        return turn -> values(turn.load(turn.cluster().nodes(), options));
    }

    /**
     * Measures a load at a fixed rate.
     *
     * @param partOfReference the rate, as a part of Kafka's highest rate in the first round; 0.5 is half of it
     * @param maximumCase the name of the case that measures the highest rate
     */
    static Step atRate(double partOfReference, String maximumCase, String options) {
        check(options);
        return turn -> {
            double most = turn.results().first(turn.caseName(maximumCase), Role.REFERENCE, Measure.REQUESTS_PER_S);
            return values(turn.load(options + " --rate " + Math.round(most * partOfReference)));
        };
    }

    /** Fails for wrong options when the case table is built, before any broker is started. */
    private static void check(String options) {
        LoadOptions.parse(options.split(" ", -1));
    }

    static Map<Measure, Double> values(LoadReport report) {
        Map<Measure, Double> values = new EnumMap<>(Measure.class);
        LoadReport.Usage usage = report.broker().orElseThrow();
        values.put(Measure.CPU_CORES, usage.cpuMs() / 1e3 / report.seconds());
        values.put(Measure.RESIDENT_MIB, usage.residentMib());
        values.put(Measure.RESIDENT_PEAK_MIB, usage.residentPeakMib());
        values.put(Measure.GENERATOR_CORES, report.generatorCores());
        if (report.total().requests() > 0) {
            values.put(Measure.CPU_MS_PER_MB, report.cpuMsPerMegabyte());
            values.put(Measure.CPU_US_PER_REQUEST, report.cpuMicrosPerRequest());
            values.put(Measure.CPU_US_PER_RECORD, report.cpuMicrosPerRecord());
            values.put(Measure.MB_PER_S, report.megabytesPerSecond());
            values.put(Measure.REQUESTS_PER_S, report.requestsPerSecond());
            values.put(Measure.RECORDS_PER_S, report.recordsPerSecond());
        }
        LoadReport.Flow flow = report.produced().counts().requests() > 0 ? report.produced() : report.fetched();
        if (flow.latencyNanos().getTotalCount() > 0) {
            values.put(Measure.P50_MS, LoadReport.latencyMs(flow, 50));
            values.put(Measure.P99_MS, LoadReport.latencyMs(flow, 99));
            values.put(Measure.P999_MS, LoadReport.latencyMs(flow, 99.9));
        }
        return values;
    }
}
