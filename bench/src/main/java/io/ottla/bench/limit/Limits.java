package io.ottla.bench.limit;

import io.ottla.bench.proc.FullMemory;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * The lowest costs that any broker could have on this machine.
 *
 * @param appendMsPerMb CPU time to receive a megabyte and append it to a file
 * @param sendMsPerMb CPU time to send a megabyte out of the page cache
 * @param requestUs CPU time to wait for a small request, to read it and to answer it
 * @param roundTripNanos the time of a small request and its answer, without any work between them
 * @param recordUsByRate CPU time of three nodes for a record of the production case, at each of {@link #RECORD_RATES}
 */
public record Limits(
        double appendMsPerMb,
        double sendMsPerMb,
        double requestUs,
        Histogram roundTripNanos,
        Map<Integer, Double> recordUsByRate) {
    /** The records a second of the production case. */
    public static final List<Integer> RECORD_RATES = List.of(200, 2_000);

    private static final int WARM_UP_RECORDS = 20_000;
    private static final int SECONDS_AT_A_RATE = 5;
    private static final long BYTES = 2L << 30;
    private static final int ROUND_TRIPS = 50_000;
    private static final double NANOS_PER_MS = 1e6;

    /**
     * Measures all limits. Each measurement is made twice. The first one only warms up.
     *
     * @param memory fills the free memory before each append, as on a machine where a broker has run for a while
     */
    public static Limits measure(Path folder, FullMemory memory) throws IOException {
        memory.fill();
        Transfers.append(folder, BYTES);
        memory.fill();
        double append = Transfers.append(folder, BYTES);
        Transfers.send(folder, BYTES);
        double send = Transfers.send(folder, BYTES);
        RoundTrips.take(ROUND_TRIPS);
        // Both ends of a round trip make the same system calls.
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long startNanos = threads.getCurrentThreadCpuTime();
        Histogram roundTrips = RoundTrips.take(ROUND_TRIPS);
        double requestUs = (threads.getCurrentThreadCpuTime() - startNanos) / 1e3 / ROUND_TRIPS;
        return new Limits(append, send, requestUs, roundTrips, recordUsByRate(folder));
    }

    private static Map<Integer, Double> recordUsByRate(Path folder) throws IOException {
        Map<Integer, Double> byRate = new TreeMap<>();
        try (Replication nodes = new Replication(folder)) {
            nodes.pass(WARM_UP_RECORDS, Integer.MAX_VALUE);
            for (int rate : RECORD_RATES) {
                byRate.put(rate, nodes.pass(rate * SECONDS_AT_A_RATE, rate));
            }
        }
        return byRate;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "The system calls alone take %.2f ms of CPU to receive and append a megabyte, %.2f to send one from"
                        + " the page cache. A small request and its answer take %.3f ms (p50) and %.3f ms (p99), and %.1f µs of CPU."
                        + " A record with three replicas and two readers takes %s.",
                appendMsPerMb,
                sendMsPerMb,
                roundTripNanos.getValueAtPercentile(50) / NANOS_PER_MS,
                roundTripNanos.getValueAtPercentile(99) / NANOS_PER_MS,
                requestUs,
                recordUsByRate.entrySet().stream()
                        .map(one -> String.format(
                                Locale.ROOT, "%.0f µs of CPU at %,d a second", one.getValue(), one.getKey()))
                        .collect(Collectors.joining(", and ")));
    }
}
